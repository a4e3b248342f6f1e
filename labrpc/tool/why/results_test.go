package why

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/tool/leaveout"
)

func open(t *testing.T, folder, program string) *Results {
	r, err := OpenResults(folder, program)
	require.NoError(t, err)
	return r
}

func answer(number int, kind Kind) Answer {
	return Answer{Statement: leaveout.Statement{Number: number}, Kind: kind}
}

// Results are kept until the program changes.
func TestResults(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "why")
	r := open(t, folder, "one")
	r.AddAnswer(answer(3, Nothing))
	require.NoError(t, r.Save())
	require.Equal(t, Nothing, open(t, folder, "one").Experiment(3).Answer.Kind)
	require.Nil(t, open(t, folder, "two").Experiment(3).Answer)
}

// Commands that run at the same time keep what the others have found.
func TestResultsOfSeveralCommands(t *testing.T) {
	folder := t.TempDir()
	var commands sync.WaitGroup
	for n := range 8 {
		r := open(t, folder, "one")
		commands.Go(func() {
			r.AddAnswer(answer(n, Safety))
			r.AddAnswer(answer(100, []Kind{Nothing, Safety}[n%2]))
			r.Answered(fmt.Sprint(n), true)
			if err := r.Save(); err != nil {
				t.Error(err)
			}
		})
	}
	commands.Wait()
	r := open(t, folder, "one")
	for n := range 8 {
		require.NotNil(t, r.Experiment(n).Answer)
		require.True(t, r.Right(fmt.Sprint(n)))
	}
	require.Equal(t, Safety, r.Experiment(100).Answer.Kind, "the best one stays")
}

// A command that began with an earlier version of the program continues. It keeps only the student's answers,
// and the newer command removes none of its files.
func TestResultsOfAnEarlierProgram(t *testing.T) {
	folder := t.TempDir()
	diagram := filepath.Join(folder, "raft.go-3-2", "diagram.html")
	require.NoError(t, os.Mkdir(filepath.Dir(diagram), 0o777))
	require.NoError(t, os.WriteFile(diagram, nil, 0o666))
	quiz := open(t, folder, "one")
	newer := open(t, folder, "two")
	require.FileExists(t, diagram)
	newer.AddAnswer(answer(1, Safety))
	require.NoError(t, newer.Save())
	quiz.AddAnswer(answer(2, Safety))
	quiz.Answered("why?", true)
	require.NoError(t, quiz.Save())
	require.NotNil(t, quiz.Experiment(2).Answer)
	newer.Answered("how?", true)
	require.NoError(t, newer.Save())
	r := open(t, folder, "two")
	require.NotNil(t, r.Experiment(1).Answer)
	require.Nil(t, r.Experiment(2).Answer)
	require.True(t, r.Right("why?"))
	require.True(t, r.Right("how?"))

	require.NoError(t, os.RemoveAll(folder)) // the student does not need them
	r.Answered("who?", true)
	require.NoError(t, r.Save())
	require.NotNil(t, open(t, folder, "two").Experiment(1).Answer)

	require.NoError(t, os.MkdirAll(filepath.Dir(diagram), 0o777))
	old := time.Now().Add(-2 * abandoned)
	require.NoError(t, os.Chtimes(filepath.Dir(diagram), old, old))
	open(t, folder, "three")
	require.NoDirExists(t, filepath.Dir(diagram))
}
