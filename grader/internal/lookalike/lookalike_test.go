package lookalike

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/grader/people"
)

func TestFind(t *testing.T) {
	teams := []people.Team{
		{Names: []string{"lab1-bb"}, People: []people.Person{{Name: "Ben Brook", Email: "ben@example.org", Number: "481516"}}},
		{Names: []string{"lab1-adlerada"}},
		{Names: []string{"lab1-jm"}, People: []people.Person{{Name: "Jürgen Müller"}}},
	}
	for team, names := range [][]string{
		{"bne@example.org", "ben@mail.example.com", "Brook", "Benjamin Brook", "bbrook", "481561", "Cleo and Ben"},
		{"ada@example.org", "aadler", "Ada Alder", "lab1-adlerad"},
		{"juergen.mueller@example.org", "muller"},
	} {
		for _, name := range names {
			assert.Equal(t, []int{team}, Find(people.Row{Who: name}, teams), name)
		}
	}
	for _, name := range []string{"cleo@example.org", "Ken Cole", "lab1-cleo", "481999", "dan"} {
		assert.Empty(t, Find(people.Row{Who: name}, teams), name)
	}
}
