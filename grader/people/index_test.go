package people

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// An index leaves out no submission that one of the tests accepts.
func TestIndexFindsAllSpellings(t *testing.T) {
	texts := []string{
		"Ada Lovelace", "Lovelace, Ada", "ada  LOVELACE", "lovelaceada", "Bob O'Neil", "ONeil, Bob", "oneilbob",
		"Ren\u00e9", "rene\u0301", "RENE\u0301", "Weiß", "WEISS", "Team_1", "team 1", "1001", "01001", "1001.0",
		"0", "0.0", "--", "-.-", "ada@example.org", "ADA@example.org",
	}
	fields := func(text string) []Person {
		return []Person{
			{Name: text},
			{Number: text},
			{Login: text},
			{Email: text},
			{Canvas: text},
			{Moodle: text},
			{Name: "Team 1", MoodleFolder: text},
			{MoodleGroup: text},
		}
	}
	pairs := 0
	for _, theirs := range texts {
		all := []Team{{Names: []string{theirs}}}
		for _, p := range fields(theirs) {
			all = append(all, Team{People: []Person{p}})
		}
		index := NewIndex(all)
		for _, own := range texts {
			rows := []Row{{Who: own}, {HandIn: own}, {Group: own}, {Name: "Team 1", Moodle: own}}
			for _, p := range fields(own) {
				rows = append(rows, Row{Person: p})
			}
			for _, row := range rows {
				for _, fits := range append(byIdentifier(row), byName(row)...) {
					for i, s := range all {
						if fits(s) {
							pairs++
							require.Contains(t, index.search(row, []test{fits}), i, "%+v and %+v", row, s)
						}
					}
				}
			}
		}
	}
	require.Greater(t, pairs, 1000)
}
