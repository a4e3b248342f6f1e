package record

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/people"
)

func TestForgetRemovesOnlyTheStudentsOwnUnclearRows(t *testing.T) {
	var r Record
	r.Unsettled.Extensions = []Extension{
		{Student: "ada@example.org", Only: &Candidates{Submissions: []string{"ada"}}},
		{Student: "adam", IsAwaited: true, Only: &Candidates{Submissions: []string{"ada"}}},
		{Student: "ben", Only: &Candidates{Submissions: []string{"ben"}}},
	}
	r.Forget(people.Person{Login: "ada"}, "ada")
	require.Len(t, r.Unsettled.Extensions, 2)
	require.Equal(t, "adam", r.Unsettled.Extensions[0].Student)
}
