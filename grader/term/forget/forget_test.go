package forget

import (
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// forget never deletes the course or the reports, even if somebody has graded such a folder as a submission.
func TestForgetKeepsTheCourse(t *testing.T) {
	course := runnertest.Toy(t)
	t.Chdir(t.TempDir())
	forget := eraser{Student: "ada", In: "out"}
	require.True(t, forget.mayErase(course, "class/Dan Ro"))
	for _, path := range []string{
		".",
		course.Root,
		filepath.Dir(course.Root),
		course.Path("solutions/lab0-toy"),
		course.Path("lab0-toy"),
	} {
		require.False(t, forget.mayErase(course, path), path)
	}
}

func TestContainsWordAgreesWithARegularExpression(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"a", "a ", " ", "é", "7", "²", "_", "\n", "\xff", "\xc3"}
	for _, word := range []string{"a", "a a", "é7", "_a"} {
		wholeWord := regexp.MustCompile(`(^|[^\pL\pN])` + word + `($|[^\pL\pN])`)
		for range 5000 {
			var text []byte
			for range random.IntN(8) {
				text = append(text, pieces[random.IntN(len(pieces))]...)
			}
			require.Equal(t, wholeWord.Match(text), containsWord(text, []byte(word)), "%q in %q", word, text)
		}
	}
}
