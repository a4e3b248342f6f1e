package repotest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/runner/runnertest"
)

var (
	rubricsHandout = regexp.MustCompile(`\(\.\./\.\./\.\./(handouts/[^)#]+)`)
	rubricQuestion = regexp.MustCompile(`(?m)^## (.+)$`)
	wrongAnswer    = regexp.MustCompile("\\]\\((\\.\\./mutants/[^)]+)\\) violates `(\\w+)`\\.$")
)

// designPages returns the rubrics or the model designs, by part.
func designPages(t *testing.T, kind string) map[string]string {
	t.Helper()
	ci.Editorial(t)
	enterRepository(t)
	byPart := make(map[string]string)
	for _, page := range pagesIn(t, "solutions/*/designs") {
		if part, isOfKind := strings.CutSuffix(filepath.Base(page), "-"+kind+".md"); isOfKind {
			require.LessOrEqual(t, countWords(t, page), 700, "words in %s", page)
			byPart[part] = page
		}
	}
	require.NotEmpty(t, byPart)
	return byPart
}

// A rubric asks the handout's questions. Each wrong answer names a mutant that one of the part's tests catches with the
// stated rule. The check of the lab shows that the mutant really fails in that way.
func TestRubricsMatchTheHandoutsAndTheMutants(t *testing.T) {
	for part, page := range designPages(t, "rubric") {
		text := runnertest.ReadText(t, page)
		link := rubricsHandout.FindStringSubmatch(text)
		require.NotNil(t, link, "%s doesn't link to its handout", page)
		handout := runnertest.ReadText(t, link[1])
		for _, question := range rubricQuestion.FindAllStringSubmatch(text, -1) {
			require.True(t, strings.Contains(handout, question[1]), "%s doesn't ask %q", link[1], question[1])
		}
		for line := range strings.SplitSeq(text, "\n") {
			if !strings.HasPrefix(line, "- ") {
				continue
			}
			m := wrongAnswer.FindStringSubmatch(line)
			require.NotNil(t, m, "%s names no mutant and rule for %q", page, line)
			mutant := runnertest.ReadText(t, filepath.Dir(page), m[1])
			require.Regexp(t, `(?m)^caught-by: .*`+part+`\b`, mutant, m[1])
			require.Regexp(t, `(?m)^breaks: `+m[2]+`$`, mutant, m[1])
		}
	}
}

// A model design describes each variant whose description names its part.
func TestModelDesignsDescribeTheVariants(t *testing.T) {
	for part, page := range designPages(t, "model") {
		variants, err := filepath.Glob(filepath.Join(filepath.Dir(page), "../variants/*.variant"))
		require.NoError(t, err)
		for _, variant := range variants {
			if description, _, _ := strings.Cut(runnertest.ReadText(t, variant), "\n-- "); strings.Contains(description, part) {
				require.Contains(t, runnertest.ReadText(t, page), "(../variants/"+filepath.Base(variant)+")", page)
			}
		}
	}
}
