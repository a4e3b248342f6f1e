package review

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/review/record"
)

// Moodle exports a comment in other forms than it was uploaded in.
func TestCommentsInOtherForms(t *testing.T) {
	ours := InWorksheet.Replace(`1 of 2 tests failed. a.go:3: "x" <unfair> & \n.`)
	before := history{Rows: []sentRow{{Grade: 1, Comment: record.CommentDigests(ours)}}}
	for shown, want := range map[string]bool{
		ours:                  false,
		"<p>" + ours + "</p>": false,
		`1 of 2 tests failed. a.go:3: "x" <unfair> & \n.`: false,
		`1 of 2 tests failed.  a.go:3: "x"  & \n.`:        false,
		"<p>&nbsp;<br></p>":                               false,
		ours + " See me.":                                 true,
		":-)":                                             true,
	} {
		now := gradebookEntry{showsComments: true, Grade: "1", Comment: record.CommentDigests(shown)}
		require.Equal(t, want, now.hasCommentByHand(before, result{grade: 1}), shown)
	}
}
