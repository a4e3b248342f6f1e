package grading

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/review/record"
)

func (t *term) gradeFile() string {
	return filepath.Join(t.out, "staff", t.last.Slug, record.GradeFile)
}

func TestLostEvidenceHoldsAGrade(t *testing.T) {
	story := func(damage func(gradeFile string) error) func(*term) {
		return func(t *term) {
			t.on(1).expectOf(t.main, 2)
			require.NoError(t, damage(t.gradeFile()))
			t.on(2).push(t.commitOn(t.main, ten, noonOf(-1))) // only the stored grade showed that this is backdated
			for range 2 {
				t.last = t.gradeAt(t.main, t.out, 0)
				require.True(t, t.isHeld())
			}
			t.confirm(t.last)
			t.on(3).expectOf(t.main, 10)
		}
	}
	runTerms(t, false, map[string]func(*term){
		"missing card": story(os.Remove),
		"empty card":   story(func(gradeFile string) error { return os.Truncate(gradeFile, 0) }),
	})
}

func TestFetchesReplaceALostGrade(t *testing.T) {
	runTerms(t, true, map[string]func(*term){
		"backdated commit": func(t *term) {
			t.on(1).expect(2)
			require.NoError(t, os.Remove(t.gradeFile()))
			t.on(2).push(t.commitOn(t.main, ten, noonOf(-1)))
			t.on(3).expect(8)
		},
	})
}
