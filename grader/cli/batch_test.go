package cli

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// A job has the options of a grader or a worker that a test starts as a process of its own, in order to kill it.
type job struct {
	Root    string // of the toy course
	Runs    int
	Race    bool // makes the runs slow, so that the test can interrupt them
	Paths   []string
	DB, Out string

	Name     string        // of the worker
	Nap      time.Duration // after each run of the worker
	HangFrom int64         // the worker hangs when it has recorded so many runs; 0 is never
}

// helper does the job of the process.
func helper(as string) {
	var e job
	err := json.Unmarshal([]byte(os.Getenv("GRADER_TEST_JOB")), &e)
	jobs := map[string]func() error{"grade": e.grade, "work": e.work}
	if err == nil {
		err = jobs[as]()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// grade does what the command grade does, without a sandbox.
func (e job) grade() (err error) {
	course := toyCourseIn(e.Root)
	lab := &course.Labs[0]
	if e.Race {
		lab = lab.UnderRace()
	}
	sources, _, err := intake.Discover(e.Paths, lab.Dirs())
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "grader-test-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	db, err := store.Open(context.Background(), e.DB, store.Work)
	if err != nil {
		return err
	}
	defer db.Close()
	plan := marks.Plan{Runs: e.Runs, Salt: "test", All: true}
	g := &batch.Grading{
		Course:    course,
		Lab:       lab,
		Plan:      plan,
		Jobs:      2,
		Scratch:   scratch,
		Progress:  format.Silent{},
		Store:     db,
		Batch:     lab.Dir,
		Elsewhere: store.IsServer(e.DB),
	}
	pages := &report.Report{Out: e.Out, Lab: lab, Plan: plan}
	grades, err := g.Grade(context.Background(), sources, pages.Student)
	return errors.Join(err, writeClass(pages, grades))
}

// work does what the command worker does, without a sandbox, until it is killed.
func (e job) work() error {
	db, err := store.Open(context.Background(), e.DB, store.Work)
	if err != nil {
		return err
	}
	defer db.Close()
	scratch, err := os.MkdirTemp("", "grader-test-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	var recorded atomic.Int64
	r := &batch.Runner{
		Store:   db,
		Labs:    markstest.Toys(),
		Name:    e.Name,
		Jobs:    2,
		Scratch: scratch,
		Log:     os.Stderr,
		Slots:   runner.NewSlots(2),
		Recorded: func(string) {
			if e.HangFrom > 0 && recorded.Add(1) >= e.HangFrom {
				time.Sleep(time.Hour)
			}
			time.Sleep(e.Nap)
		},
	}
	return r.Work(context.Background())
}

// start starts a process with a job. wait waits for its end.
func (e job) start(t *testing.T, as string) (cmd *exec.Cmd, wait func() error) {
	t.Helper()
	runnertest.Slow(t)
	text, err := json.Marshal(e)
	require.NoError(t, err)
	scratch, err := os.MkdirTemp("", "grader-test-")
	require.NoError(t, err)
	// Processes that a killed one has started may still write there.
	t.Cleanup(func() { _ = os.RemoveAll(scratch) })
	cmd = exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), "GRADER_TEST_AS="+as, "GRADER_TEST_JOB="+string(text), "TMPDIR="+scratch)
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = &said, &said
	cmd.WaitDelay = time.Second // a test that it had started may hold the pipe
	require.NoError(t, cmd.Start())
	return cmd, func() error {
		if err := cmd.Wait(); err != nil {
			return fmt.Errorf("%w\n%s", err, said.String())
		}
		return nil
	}
}

// gradingJob returns a job that grades the submissions of some recipes with the toy course.
func gradingJob(t *testing.T, runs int, recipes ...string) job {
	course := runnertest.Toy(t)
	e := job{Root: course.Root, Runs: runs}
	for _, recipe := range recipes {
		e.Paths = append(e.Paths, sourceOf(t, course, recipe).Path)
	}
	e.useNewFolder(t)
	return e
}

// useNewFolder gives the job an empty folder for its report and its database.
func (e *job) useNewFolder(t *testing.T) {
	e.Out = t.TempDir()
	e.DB = filepath.Join(e.Out, "grader.db")
}

// reports returns the files of a report, without those that contain the time of the grading.
func reports(t *testing.T, dir string) map[string]string {
	t.Helper()
	withTime := []string{"index.html", "record.json", "uploads.json"}
	files := make(map[string]string)
	require.NoError(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasPrefix(d.Name(), "grader.db") || slices.Contains(withTime, d.Name()) {
			return err
		}
		text, err := os.ReadFile(path)
		files[strings.TrimPrefix(path, dir)] = strings.ReplaceAll(string(text), dir, "REPORT")
		return err
	}))
	require.NotEmpty(t, files)
	return files
}

// runKeys returns the numbers of recorded runs and of different keys.
func runKeys(t *testing.T, path string) (rows, keys int) {
	t.Helper()
	db, err := sql.Open("sqlite", path)
	require.NoError(t, err)
	defer db.Close()
	row := db.QueryRow(`SELECT count(*), count(DISTINCT run_key) FROM grader_results`)
	require.NoError(t, row.Scan(&rows, &keys))
	return rows, keys
}

// A grader that is killed and started again several times writes the same report as without
// interruption, and has recorded each run once.
func TestCostlyKillsChangeNothing(t *testing.T) {
	runnertest.Costly(t)
	const kills = 20
	e := gradingJob(t, 6, referenceRecipe, panicRecipe)
	e.Race = true
	begin := time.Now()
	_, wait := e.start(t, "grade")
	require.NoError(t, wait())
	undisturbed := time.Since(begin)
	want := reports(t, e.Out)
	made, keys := runKeys(t, e.DB)
	require.Equal(t, made, keys)
	require.Greater(t, made, 2*6)

	same := func() {
		require.Equal(t, want, reports(t, e.Out))
		rows, keys := runKeys(t, e.DB)
		require.Equal(t, made, rows, "runs are lost, or were recorded twice")
		require.Equal(t, made, keys)
	}
	random := rand.New(rand.NewPCG(1, 2)) // the kills still happen at different points
	e.useNewFolder(t)
	whole := 0 // gradings that came to their end
	for killed := 0; killed < kills; {
		cmd, wait := e.start(t, "grade")
		delay := time.Duration(random.Int64N(int64(undisturbed / 3)))
		early := time.AfterFunc(delay, func() { _ = cmd.Process.Kill() }) // it may have ended
		err := wait()
		early.Stop()
		if err != nil {
			require.Contains(t, err.Error(), "signal: killed")
			killed++
			continue
		}
		whole++
		same()
		e.useNewFolder(t)
	}
	_, wait = e.start(t, "grade")
	require.NoError(t, wait())
	same()
	t.Logf("%d kills in %d gradings of %d runs, undisturbed %s: the same reports, and each run recorded once",
		kills, whole+1, made, format.Round(undisturbed))
}

// Workers take over the runs of a worker that is killed or sleeps, and the report is the same as with a file.
func TestWorkersShareABatch(t *testing.T) {
	address := storetest.Postgres(t).Address
	e := gradingJob(t, 6, referenceRecipe)
	_, wait := e.start(t, "grade")
	require.NoError(t, wait())
	want := reports(t, e.Out)

	db, err := store.Open(t.Context(), address, store.Work)
	require.NoError(t, err)
	defer db.Close()
	shares := func() map[string]int {
		workers, err := db.Workers(t.Context())
		require.NoError(t, err)
		made := make(map[string]int)
		for _, w := range workers {
			made[w.Name] = w.Made
		}
		return made
	}
	e.Out = t.TempDir()
	e.DB = address
	_, wait = e.start(t, "grade")
	require.Eventually(t, func() bool {
		lack, err := batch.LackOfWorkers(t.Context(), db)
		return err == nil && lack != ""
	}, time.Minute, 10*time.Millisecond)
	e.Name = "killed"
	e.HangFrom = 3
	worker, ended := e.start(t, "work")
	require.Eventually(t, func() bool { return shares()["killed"] >= 3 }, time.Minute, 10*time.Millisecond)
	require.NoError(t, worker.Process.Kill())
	require.ErrorContains(t, ended(), "killed")

	sleepy := e
	sleepy.Name = "asleep"
	sleepy.HangFrom = 1
	sleepy.DB += "&idle_session_timeout=5s" // instead of a minute
	sleeper, sleeperEnded := sleepy.start(t, "work")
	defer func() {
		_ = sleeper.Process.Kill() // it never wakes
		_ = sleeperEnded()
	}()
	require.Eventually(t, func() bool { return shares()["asleep"] >= 1 }, time.Minute, 10*time.Millisecond)
	require.NoError(t, sleeper.Process.Signal(syscall.SIGSTOP))
	e.HangFrom = 0
	for _, e.Name = range []string{"one", "two"} {
		worker, ended := e.start(t, "work")
		defer func() {
			_ = worker.Process.Kill() // it works until it is killed
			_ = ended()
		}()
	}
	require.NoError(t, wait())
	require.Equal(t, want, reports(t, e.Out))

	made := shares()
	require.GreaterOrEqual(t, made["killed"], 3)
	require.Positive(t, made["one"]+made["two"])
	var said strings.Builder
	require.NoError(t, status(t.Context(), &said, db, true, time.Now()))
	require.Contains(t, said.String(), "batch lab0-toy")
	require.Contains(t, said.String(), "worker killed")
	t.Logf("runs by worker: %v\n%s", made, said.String())
}

// If the database server stops, the grader returns an error, and workers wait. Both continue later.
func TestCostlyTheServerDies(t *testing.T) {
	runnertest.Costly(t)
	server := storetest.Postgres(t)
	e := gradingJob(t, 12, referenceRecipe, panicRecipe)
	e.Race = true
	_, wait := e.start(t, "grade")
	require.NoError(t, wait())
	want := reports(t, e.Out)

	made := func() (n int) {
		db, err := store.Open(t.Context(), server.Address, store.Look)
		require.NoError(t, err)
		defer db.Close()
		workers, _ := db.Workers(t.Context()) // the batch may not have made its tables
		for _, w := range workers {
			n += w.Made
		}
		return n
	}
	e.Out = t.TempDir()
	e.DB = server.Address
	e.Name = "one"
	e.Nap = 20 * time.Millisecond
	_, grading := e.start(t, "grade")
	worker, ended := e.start(t, "work")
	require.Eventually(t, func() bool { return made() >= 3 }, time.Minute, 10*time.Millisecond)
	server.Die()
	require.ErrorContains(t, grading(), "the database stopped responding")

	server.Start()
	before := made()
	require.GreaterOrEqual(t, before, 3)
	_, grading = e.start(t, "grade")
	require.NoError(t, grading())
	require.NoError(t, worker.Process.Kill())
	require.ErrorContains(t, ended(), "killed")
	require.Equal(t, want, reports(t, e.Out))
	require.Greater(t, made(), before)
}

// Runs for identical submissions in the same grading are not runs that had been made before it.
func TestIdenticalSubmissionsAreNotOldRuns(t *testing.T) {
	course := runnertest.Toy(t)
	h := sourceOf(t, course, referenceRecipe)
	for _, before := range []int{0, 3} {
		g := gradingOf(t, course, 1)
		g.Plan.Salt = t.Name() // no other test has made these runs
		g.Jobs = 1
		gradeAll(t, g, h, h)
		require.Equal(t, before, g.AlreadyMade())
	}
}
