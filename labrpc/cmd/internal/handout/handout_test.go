package handout

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
	"distlabs/labrpc/tool/attempt"
)

func TestAFailureLeadsToItsPage(t *testing.T) {
	h := readHandout(os.DirFS("../../../.."), "lab4-raft")
	for _, c := range []struct{ name, part, rule, explanation, want string }{
		{"a rule of the part", "4B", "MatchGoesForward", "", "handouts/lab4-log.md"},
		{"a rule of an earlier part", "4D", "OneVotePerTerm", "", "handouts/lab4-leader.md"},
		{"a rule that two parts have", "4P", "KilledIsSilent", "", "handouts/lab4-paxos.md"},
		{"a cited section", "4B", "StoppedClock", `Unlock. (handout "Locks and calls")`, "handouts/testing.md"},
		{"a failure of all labs", "4B", "BusyLoop", "", "handouts/testing.md"},
		{"no rule", "4C", "", "", "handouts/lab4-persistence.md"},
	} {
		require.Equal(t, c.want, h.pageOf(c.part, c.rule, c.explanation), c.name)
	}
}

func TestHandoutsOfOtherCheckouts(t *testing.T) {
	require.Empty(t, readHandout(fstest.MapFS{}, "lab1-fake").pageOf("1A", "Monotonic", ""))

	windows := fstest.MapFS{
		"handouts/lab1-fake.md":  {Data: []byte("# Lab 1\r\n\r\n## Clocks\r\n")},
		"handouts/lab10-more.md": {Data: []byte("# 1A: of another lab\r\n")},
	}
	h := readHandout(windows, "lab1-fake")
	require.Equal(t, "handouts/lab1-fake.md", h.pageOf("1A", "Monotonic", `(handout "Clocks")`))
	require.Empty(t, h.pageOf("1A", "Monotonic", ""))
}

// The page of a lab counts more than the one that applies to all labs.
func TestRaceCosts(t *testing.T) {
	l := lab.Lab{Name: "lab1-fake", Root: t.TempDir()}
	write := func(page, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(l.Root, "handouts", page), []byte(text), 0o666))
	}
	require.NoError(t, os.Mkdir(filepath.Join(l.Root, "handouts"), 0o777))
	require.Empty(t, RaceCosts(l))
	write("testing.md", "A race takes <!-- race-cost -->20 % away.")
	require.Equal(t, "If a part has any data races, you lose up to 20% of its points.", RaceCosts(l))
	write("lab1-fake.md", "Here it takes <!-- race-cost -->5 %.")
	require.Equal(t, "If a part has any data races, you lose up to 5% of its points.", RaceCosts(l))
	free := []byte("<!-- free-races --><!-- race-cost -->0%")
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, "handouts", l.Name+".md"), free, 0o644))
	require.Contains(t, RaceCosts(l), "is 0% in this course")
}

// The real handouts contain the mark that raceCosts looks for.
func TestRaceCostsInOurHandouts(t *testing.T) {
	l := lab.Lab{Name: "lab4-raft", Root: filepath.Join("..", "..", "..", "..")}
	require.NotEmpty(t, RaceCosts(l))
}

// Each bonus part of the course is recognised in the stubs, and no part in the reference.
func TestStubsAreRecognised(t *testing.T) {
	if testing.Short() {
		t.Skip("reads all references, so an edit of one would repeat this package's scripts")
	}
	root := filepath.Join("..", "..", "..", "..")
	names, err := course.Labs(root)
	require.NoError(t, err)
	var allBonus []string
	for _, name := range names {
		var parts []string
		for _, stubs := range course.Find(name).Stubs {
			parts = append(parts, stubs.Part)
		}
		l := lab.Lab{Name: name, Root: root}
		bonus, err := BonusParts(l)
		require.NoError(t, err)
		require.Subset(t, parts, bonus, "package course must name the stubs of each bonus part")
		allBonus = append(allBonus, bonus...)

		for _, part := range parts {
			require.True(t, l.IsUnwritten(part), part)
		}

		l.Root = filepath.Join(root, "solutions") // as if they had been copied over the stubs
		attempts, err := l.Attempts()
		require.NoError(t, err)
		for _, part := range parts {
			require.Equal(t, attempt.Begun, attempts[part].State, part)
		}
	}
	require.Contains(t, allBonus, "4E")
}
