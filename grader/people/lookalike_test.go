package people

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLookalikes(t *testing.T) {
	teams := []Team{
		{Names: []string{"lab1-bb"}, People: []Person{{Name: "Ben Brook", Email: "ben@example.org", Number: "481516"}}},
		{Names: []string{"lab1-adlerada"}},
		{Names: []string{"lab1-jm"}, People: []Person{{Name: "Jürgen Müller"}}},
	}
	for team, names := range [][]string{
		{"bne@example.org", "ben@mail.example.com", "Brook", "Benjamin Brook", "bbrook", "481561", "Cleo and Ben"},
		{"ada@example.org", "aadler", "Ada Alder", "lab1-adlerad"},
		{"juergen.mueller@example.org", "muller"},
	} {
		for _, name := range names {
			assert.Equal(t, []int{team}, Lookalikes(Row{Who: name}, teams), name)
		}
	}
	for _, name := range []string{"cleo@example.org", "Ken Cole", "lab1-cleo", "481999", "dan"} {
		assert.Empty(t, Lookalikes(Row{Who: name}, teams), name)
	}
}
