package why

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/support/testcache"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/source"
)

const lab = "testdata/lab9-votes"

// votes returns an engine for the lab in testdata.
func votes(t *testing.T) *Engine {
	dir, err := filepath.Abs(lab)
	require.NoError(t, err)
	read, err := source.Read(dir, nil)
	require.NoError(t, err)
	p, err := NewProgram(read)
	require.NoError(t, err)
	scratch := t.TempDir()
	replace := make(map[string]string)
	for name, text := range p.Switched {
		replace[filepath.Join(dir, name)] = filepath.Join(scratch, name)
		require.NoError(t, os.WriteFile(filepath.Join(scratch, name), text, 0o666))
	}
	require.NoError(t, source.WriteOverlay(replace, filepath.Join(scratch, "overlay.json")))
	l := Local{Binary: filepath.Join(scratch, "votes.test"), Racy: filepath.Join(scratch, "votes-race.test"), Dir: dir}
	build := func(args ...string) error {
		args = append([]string{"test", "-c", "-vet=off", "-overlay", filepath.Join(scratch, "overlay.json")}, args...)
		out, err := exec.Command("go", append(args, "./"+lab)...).CombinedOutput()
		if err != nil {
			return fmt.Errorf("%w: %s", err, out)
		}
		return nil
	}
	testcache.Packages(t, "./"+lab)
	require.NoError(t, build("-o", l.Binary))
	// This build fails without cgo, and the first one takes a minute.
	racy := !testing.Short() && build("-race", "-o", l.Racy) == nil
	return &Engine{
		Program: p,
		Parts:   []Part{{Name: "9A", Tests: []string{"TestVote9A", "TestTwoAtOnce9A"}}},
		Runner:  l,
		Racy:    racy,
		Time:    time.Second,
	}
}

// A mistake is a program without a statement, which only random schedules notice.
type mistake struct {
	Runner
	without int
}

func (m mistake) Start(test string, without []int) Nodes {
	return m.Runner.Start(test, append(slices.Clone(without), m.without))
}

func TestWhy(t *testing.T) {
	e := votes(t)
	whole, err := e.Check(t.Context())
	require.NoError(t, err)
	require.Nil(t, whole.Parts[0].Failure)
	require.Equal(t, "TestVote9A", whole.Parts[0].World)
	needed := whole.Parts[0].Runs["TestTwoAtOnce9A"].Needed
	require.Negative(t, needed[0], "it makes a condition false")
	needed = slices.DeleteFunc(slices.Clone(needed), func(n int) bool { return n < 0 })
	require.NotEmpty(t, needed)
	require.Less(t, len(needed), len(whole.Parts[0].Reached), "the test makes no condition true")
	why := func(text string) Answer {
		for _, st := range e.Program.Statements {
			if st.Text == text {
				a, err := e.Why(t.Context(), st.Number)
				require.NoError(t, err)
				return a
			}
		}
		require.FailNow(t, "there is no "+text)
		return Answer{}
	}
	check := why(`if v.votedFor != "" && v.votedFor != args.Candidate`)
	require.Equal(t, Safety, check.Kind)
	require.Equal(t, "OneVote", check.Failure.Rule)
	require.LessOrEqual(t, len(check.Steps), 6)
	require.Contains(t, strings.Join(explore.Lines(check.Story), "\n"), "node 1 → node 0")
	require.NotEmpty(t, check.Diagram)
	for without, fails := range map[int]bool{0: false, check.Statement.Number: true} {
		f, err := e.Replay(t.Context(), &check, without)
		require.NoError(t, err)
		require.Equal(t, fails, f != nil)
	}
	_, ok := e.Program.Simple(check.Statement)
	require.False(t, ok, "it has sides")
	always, ok := e.Program.Simple(why(`if len(args.Candidate) > 20`).Statement)
	require.True(t, ok)
	forgets, err := e.Why(t.Context(), always.Number)
	require.NoError(t, err)
	require.Equal(t, Safety, forgets.Kind)
	require.True(t, forgets.Short())
	require.Equal(t, "If the condition `len(args.Candidate) > 20` is always true", forgets.Opening)
	require.Equal(t, Liveness, why("reply.Granted = true").Kind)
	unreached := why(`v.votedFor = ""`)
	require.Equal(t, Unreached, unreached.Kind)
	require.Positive(t, unreached.Tried.Schedules)
	require.Contains(t, unreached.Heading(), "no rule was violated in ")
	scheduled := why("v.votedFor = v.last")
	require.Equal(t, Safety, scheduled.Kind, "only random schedules run it")
	require.True(t, scheduled.Short())
	mistaken := *e
	mistaken.Runner = mistake{e.Runner, check.Statement.Number}
	both, err := mistaken.Why(t.Context(), unreached.Statement.Number)
	require.NoError(t, err)
	require.Equal(t, Unreached, both.Kind)
	require.Equal(t, "OneVote", both.Text, "random schedules violate it with the line, too")
	require.Equal(t, Nothing, why(`if len(args.Candidate) > 20`).Kind)
	require.Equal(t, Stated, why(`v.env.Logf("%s asks for a vote", args.Candidate)`).Kind)
	if e.Racy {
		lock := why("defer v.mu.Unlock()")
		require.Equal(t, Race, lock.Kind)
		require.Equal(t, "two goroutines in Vote use votedFor at the same time", lock.Failure.Text)
		require.Len(t, lock.Without, 2)
	}
}

func TestAt(t *testing.T) {
	read, err := source.Read(lab, nil)
	require.NoError(t, err)
	p, err := NewProgram(read)
	require.NoError(t, err)
	for place, want := range map[[2]int]string{
		{36, 0}:  `if v.votedFor != "" && v.votedFor != args.Candidate`,
		{36, 5}:  `if v.votedFor != "" && v.votedFor != args.Candidate`,
		{36, 25}: `v.votedFor != args.Candidate`,
		{37, 0}:  `if v.votedFor != "" && v.votedFor != args.Candidate`,
		{38, 0}:  `if v.votedFor != "" && v.votedFor != args.Candidate`,
		{39, 0}:  `v.votedFor = args.Candidate`,
	} {
		st, ok := p.At("voter.go", place[0], place[1])
		require.True(t, ok, place)
		require.Equal(t, want, st.Text, place)
	}
	check, _ := p.At("voter.go", 36, 0)
	require.Len(t, p.Sides(check), 2)
}
