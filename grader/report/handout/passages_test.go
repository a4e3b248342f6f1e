package handout

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func fold(summary, body string) string {
	return "<details>\n<summary>" + summary + "</summary>\n\n" + body + "\n\n</details>\n\n"
}

func TestPassages(t *testing.T) {
	page := "# Chord\n\n## 3C: a ring\n\n### Owners\n\nWho is the *owner*?<!-- note -->\n\n" +
		fold("Rules", "| rule | requirement |\n|---|---|\n| `One`, `Two` | Be right. |\n\nLimits.") +
		"| message | reply |\n|---|---|\n| `Ping` | none |\n\n## Reading\n\n```\ngo doc\n```\n"
	const part = "3C: a ring"
	require.Equal(t, []*Passage{
		{ID: "chord", Title: "Chord", Under: "Chord"},
		{ID: "3c-a-ring", Title: part, Under: part},
		{ID: "owners", Title: "Owners", Under: part, Text: "Who is the owner?\nPing · none\n", Terms: []string{"owner"}},
		{ID: "fold-rules", Title: "Rules", Under: part, Text: "Limits.\n"},
		{ID: "rule-One", Title: "One, Two", Under: part, Text: "Be right.", Rules: []string{"One", "Two"}},
		{ID: "reading", Title: "Reading", Under: "Chord", Text: "go doc\n"},
	}, Parse([]byte(page), make(IDs)).Passages())
}

func TestPassagesLeaveOutAnswers(t *testing.T) {
	const secret = "It is *secret*.\n\n### A secret\n\n| rule | requirement |\n|---|---|\n| `A` | secret |\n\n    secret"
	for name, answer := range map[string]string{
		"announced":            fold("Answers", secret),
		"after a question":     "Why? Think first.\n\n" + fold("Show me", secret),
		"asked in the summary": fold("Why?", secret),
		"without a summary":    "<details>\n\n" + secret + "\n\n</details>\n\n",
		"with an inner fold":   fold("Solution", fold("More secrets", secret)+secret),
	} {
		all := Parse([]byte("# Title\n\n"+answer+"Afterwards."), make(IDs)).Passages()
		require.Len(t, all, 1, name)
		require.NotContains(t, all[0].Text, "secret", name)
		require.Contains(t, all[0].Text, "Afterwards.", name)
		require.Contains(t, all[0].Terms, "secret", name)
	}
}

func TestATermInAnAnswerLeadsToItsFold(t *testing.T) {
	page := "# Title\n\n" + fold("Answer", "It is *one*.") + "It is *open*.\n\n" + fold("Hint", "See `TestTwo4A`.")
	all := Parse([]byte(page), make(IDs)).Passages()
	require.Equal(t, map[string]string{"one": "fold-answer", "TestTwo4A": "fold-hint"}, all[0].Answers)
}
