package postgres

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// idle is the duration of a run in these tests. It sleeps, so that workers do not compete for processors.
const idle = 20 * time.Millisecond

// The test binary is also a worker if the environment has an address.
func TestMain(m *testing.M) {
	address := os.Getenv("STORE_TEST_WORKS_ON")
	if address == "" {
		os.Exit(m.Run())
	}
	s, err := store.Open(context.Background(), address, store.Work)
	if err == nil {
		name := fmt.Sprint(os.Getpid())
		err = s.Work(context.Background(), "v", store.Desk{Name: name, Places: 2, Longest: time.Minute, Log: os.Stderr},
			func(ctx context.Context, c store.Chunk, _ int) (bool, error) {
				return false, makeAll(ctx, s, name, c, idle)
			})
	}
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}

// makeAll records the runs of a chunk as a grader does, and sleeps instead of running them.
func makeAll(ctx context.Context, s *store.Store, worker string, c store.Chunk, each time.Duration) error {
	for run := c.Run; run < c.Run+c.Runs; run++ {
		known, err := s.ResultsOf(ctx, "suite", c.Part)
		if err != nil {
			return err
		}
		key := fmt.Sprint(c.Part, " ", run)
		if _, made := known[key]; made {
			continue
		}
		time.Sleep(each)
		result := store.Result{
			Key:     key,
			Suite:   "suite",
			Test:    c.Part,
			Run:     run,
			Verdict: "pass",
			Worker:  worker,
			Outcome: []byte(`{"Test":"TestX","Seed":1234567,"Race":false,"Processors":1,"Verdict":"pass"}`),
			At:      time.Now(),
		}
		if _, err := s.Record(ctx, result); err != nil {
			return err
		}
	}
	return nil
}

// chunksOf returns chunks of ten runs.
func chunksOf(n int) (all []store.Chunk) {
	for i := range n {
		all = append(all, store.Chunk{Task: "task", Part: fmt.Sprint("test ", i), Tests: 1, Runs: 10})
	}
	return all
}

// Two worker processes share the runs of a database. With -v the test prints how long one and two of them take for more
// runs.
func TestTwoProcessesShare(t *testing.T) {
	chunks := 10
	processes := []int{2}
	if testing.Verbose() {
		chunks = 40
		processes = []int{1, 2}
	}
	took := make(map[int]time.Duration)
	for _, workers := range processes {
		address := storetest.Postgres(t).Address
		s, err := store.Open(t.Context(), address, store.Work)
		require.NoError(t, err)
		defer s.Close()
		require.NoError(t, s.Begin(t.Context(), "b"))
		task := store.Task{Key: "task", Suite: "suite", Spec: []byte("{}")}
		require.NoError(t, s.PutTask(t.Context(), "b", "ada", task, 10*chunks))
		for range workers {
			cmd := exec.Command(os.Args[0])
			cmd.Env = append(os.Environ(), "STORE_TEST_WORKS_ON="+address)
			var said strings.Builder
			cmd.Stderr = &said
			require.NoError(t, cmd.Start())
			defer func() {
				_ = cmd.Process.Kill() // it works until it is killed
				_ = cmd.Wait()
				require.Empty(t, said.String())
			}()
		}
		// Both must have started before there are chunks.
		q, err := s.Queue("v")
		require.NoError(t, err)
		raw := rawOf(t, address)
		clients := func() (n int) {
			require.NoError(t, raw.db.QueryRowContext(t.Context(),
				`SELECT count(*) FROM pg_stat_activity WHERE query ILIKE 'listen%'`).Scan(&n))
			return n
		}
		require.Eventually(t, func() bool { return clients() >= workers }, time.Minute, 20*time.Millisecond)
		begin := time.Now()
		require.NoError(t, q.Add(t.Context(), chunksOf(chunks)))
		require.Eventually(t, func() bool {
			made, err := s.Made(t.Context(), "b")
			return err == nil && made["suite"] == 10*chunks
		}, time.Minute, 20*time.Millisecond)
		took[workers] = time.Since(begin)
		all, err := s.Workers(t.Context())
		require.NoError(t, err)
		require.Len(t, all, workers, "each of them made runs")
	}
	if !testing.Verbose() {
		return
	}
	t.Logf("%d runs of %v of idle wait: one worker process %v, two %v: %.2f times as fast", 10*chunks, idle,
		took[1].Round(time.Millisecond), took[2].Round(time.Millisecond), took[1].Seconds()/took[2].Seconds())
}

// BenchmarkRun measures the costs of the queue and the database for each run.
func BenchmarkRun(b *testing.B) {
	for _, of := range []struct{ name, address string }{
		{"file", filepath.Join(b.TempDir(), "grader.db")}, {"server", storetest.Postgres(b).Address},
	} {
		b.Run(of.name, func(b *testing.B) {
			s, err := store.Open(b.Context(), of.address, store.Work)
			require.NoError(b, err)
			defer s.Close()
			_, err = s.Forget(b.Context(), "suite", "pass")
			require.NoError(b, err)
			ctx, stop := context.WithCancel(b.Context())
			defer stop()
			chunks := chunksOf((b.N + 9) / 10)
			ended := make(chan struct{}, len(chunks))
			go func() {
				for range chunks {
					<-ended
				}
				stop()
			}()
			before := processorTime(b)
			b.ResetTimer()
			q, err := s.Queue("v")
			require.NoError(b, err)
			require.NoError(b, q.Add(ctx, chunks))
			desk := store.Desk{Name: "w", Places: 2, Longest: time.Minute, Log: io.Discard}
			err = s.Work(ctx, "v", desk, func(ctx context.Context, c store.Chunk, _ int) (bool, error) {
				err := makeAll(ctx, s, "w", c, 0)
				ended <- struct{}{}
				return false, err
			})
			require.NoError(b, err)
			b.ReportMetric(float64((processorTime(b)-before).Microseconds())/1000/float64(b.N), "cpu-ms/op")
		})
	}
}

// processorTime returns the processor time of this process, which does not depend on other processes.
func processorTime(b *testing.B) time.Duration {
	var used unix.Rusage
	require.NoError(b, unix.Getrusage(unix.RUSAGE_SELF, &used))
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
