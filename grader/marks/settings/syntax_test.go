package settings

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// spanning has values that span several lines, so it becomes invalid if it is cut off in the wrong place.
const spanning = `name: "A long
  name"
# The staff's rule
late: {
  per_day: 1,

  most: 5
  }
labs:
  lab0-toy:
    weight: 3
    parts: [0A,
      0B]
`

func lineOfError(t *testing.T, text string) int {
	t.Helper()
	_, err := document([]byte(text))
	mistake := new(Error)
	require.ErrorAs(t, err, &mistake)
	return mistake.Line
}

func TestSyntaxErrorFollowsTheLongestValidText(t *testing.T) {
	isValid := func(lines []string) bool {
		return yaml.Unmarshal([]byte(strings.Join(lines, "\n")), new(yaml.Node)) == nil
	}
	const slips = "\"'[]{}:,@*- \x01"
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		text := slices.Insert([]byte(spanning+spanning), random.IntN(2*len(spanning)), slips[random.IntN(len(slips))])
		lines, err := linesOf(text)
		require.NoError(t, err)
		valid := len(lines)
		for !isValid(lines[:valid]) {
			valid--
		}
		if valid < len(lines) {
			require.Equal(t, valid+1, lineOfError(t, string(text)), "%s", text)
		}
	}
}

func TestSyntaxErrorInALongFile(t *testing.T) {
	for _, c := range []struct{ mistake, filler, end string }{
		{`contact: "staff`, "key: value\n", ""},
		{`contact: "staff`, "key: value\n", `zone: "UTC"`},
		{`contact: "staff`, "# comment\n", ""},
		{`contact: [staff`, "  and more\n", ""},
		{` contact: staff`, "key: value\n", ""},
		{` contact: staff`, "# comment\n", ""},
	} {
		for _, before := range []string{"zone: UTC\n", strings.Repeat(spanning, 20)} {
			text := before + c.mistake + "\n" + strings.Repeat(c.filler, 20_000) + c.end
			require.Equal(t, strings.Count(before, "\n")+1, lineOfError(t, text), c)
		}
	}
}

func TestSizeLimit(t *testing.T) {
	text := []byte(strings.Repeat("#", MaxSize))
	_, err := Parse(text, nil, nil)
	require.NoError(t, err)
	_, err = Parse(append(text, '#'), nil, nil)
	require.ErrorContains(t, err, "1 MB")
}
