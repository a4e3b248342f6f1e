package journal

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/files"
)

func TestContentsRemain(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "a", "b")
	for start := range 3 {
		last := int64(0)
		j, err := Open(dir, func(number int64) {
			require.Equal(t, last+1, number)
			last = number
		})
		require.NoError(t, err)
		require.Equal(t, start+1, j.Starts())
		state, snapshot := j.Contents()
		if start > 0 {
			require.Equal(t, fmt.Sprint("state 100 of ", start-1), string(state))
			require.Equal(t, "snapshot", string(snapshot))
		}
		for n := range int64(100) {
			j.Write(n+1, fmt.Appendf(nil, "state %d of %d", n+1, start), []byte("snapshot"))
		}
		require.NoError(t, j.Close())
		require.NoError(t, j.Close())
		require.EqualValues(t, 100, last)
	}
}

func TestOnlyOneProcess(t *testing.T) {
	dir := t.TempDir()
	j, err := Open(dir, nil)
	require.NoError(t, err)
	_, err = Open(dir, nil)
	require.ErrorIs(t, err, files.ErrLocked)
	require.NoError(t, j.Close())
	j, err = Open(dir, nil)
	require.NoError(t, err)
	require.NoError(t, j.Close())
}

// slow is a file whose syncs the test observes and ends.
type slow struct {
	*simulated
	begun, end chan bool
}

func (s slow) Sync() error {
	s.begun <- true
	<-s.end
	return s.simulated.Sync()
}

func TestWritesShareSyncs(t *testing.T) {
	m := newMachine(1)
	l, err := m.open()
	require.NoError(t, err)
	s := slow{simulated: m.files[1], begun: make(chan bool), end: make(chan bool)}
	l.files[1] = s
	last := int64(0)
	j := start(l, io.NopCloser(nil), func(number int64) {
		require.Equal(t, last+1, number)
		last = number
	})
	j.Write(1, []byte("1"), nil)
	<-s.begun
	for n := int64(2); n <= 10; n++ {
		j.Write(n, fmt.Append(nil, n), nil)
	}
	s.end <- true
	<-s.begun // all others
	s.end <- true
	require.NoError(t, j.Close())
	require.EqualValues(t, 10, last)
	state, _ := j.Contents()
	require.Equal(t, "10", string(state))
}

// When the disk is full, the journal reports no later write as durable, and the error. A
// journal that is opened later has the last durable write.
func TestFullDisk(t *testing.T) {
	m := newMachine(1)
	l, err := m.open()
	require.NoError(t, err)
	m.space = 3*block + 100
	written := make(chan int64, 1)
	j := start(l, io.NopCloser(nil), func(number int64) { written <- number })
	durable, err := int64(0), error(nil)
	for err == nil {
		j.Write(durable+1, fmt.Append(nil, durable+1), nil)
		select {
		case durable = <-written:
		case err = <-j.Failed():
		}
	}
	require.ErrorIs(t, err, syscall.ENOSPC)
	require.ErrorIs(t, j.Close(), syscall.ENOSPC)
	require.EqualValues(t, 5, durable) // 2 in blocks that the file has, and 3
	require.Empty(t, written)
	_, err = m.open()
	require.ErrorIs(t, err, syscall.ENOSPC)
	m.space = 1 << 40
	l, err = m.open()
	require.NoError(t, err)
	require.Contains(t, []string{"5", "6"}, string(l.state))
}

// A process that is killed loses nothing that was durable.
func TestKilledProcess(t *testing.T) {
	const variable = "JOURNAL_TEST"
	if dir := os.Getenv(variable); dir != "" {
		j, err := Open(dir, func(number int64) { fmt.Println(number) })
		require.NoError(t, err)
		for n := int64(1); ; n++ {
			j.Write(n, fmt.Append(nil, n), nil)
		}
	}
	dir := t.TempDir()
	for start := range 3 {
		c := exec.Command(os.Args[0], "-test.run=^TestKilledProcess$")
		c.Env = append(os.Environ(), variable+"="+dir)
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		lines, last := bufio.NewScanner(out), 0
		for lines.Scan() {
			if last, err = strconv.Atoi(lines.Text()); err != nil {
				break // a line that the end of the process has cut off
			}
			if last == 50 {
				require.NoError(t, c.Process.Kill())
			}
		}
		require.NoError(t, lines.Err())
		c.Wait()
		j, err := Open(dir, nil)
		require.NoError(t, err)
		require.Equal(t, 2*start+2, j.Starts())
		state, _ := j.Contents()
		found, err := strconv.Atoi(string(state))
		require.NoError(t, err)
		require.GreaterOrEqual(t, found, last)
		require.NoError(t, j.Close())
	}
}
