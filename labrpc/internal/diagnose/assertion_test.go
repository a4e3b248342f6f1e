package diagnose

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAssertionsAreToldInASentence(t *testing.T) {
	for text, want := range map[string]Explanation{
		"\n\tError Trace:\t/course/lab1/clock_test.go:12\n\tError:      \tNot equal: \n" +
			"\t            \texpected: 1\n\t            \tactual  : 2\n\tMessages:   \tskew of node 2\n": {
			Text: "clock_test.go:12: skew of node 2: Not equal:", Detail: []string{"expected: 1", "actual  : 2"}},
		"\n\tError Trace:\t/a_test.go:3\n\t            \t/b.go:9\n\tError:      \tShould be true\n": {
			Text: "a_test.go:3: Should be true",
		},
		"the skew is 3s\n  node 1\n": {Text: "the skew is 3s", Detail: []string{"node 1"}},
		"":                           {Text: "the test failed without a message"},
	} {
		got := Assertion(text)
		require.Equal(t, want.Text, got.Text)
		require.ElementsMatch(t, want.Detail, got.Detail)
	}
}
