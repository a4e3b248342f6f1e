package main

import (
	"bytes"
	"flag"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/store/storetest"
)

// classPrograms are the sample submissions that a class copies: two correct ones, two with a bug and one with a data race.
var classPrograms = []string{"ada", "jack", "cleo", "dan", "moe"}

// BenchmarkClass measures the staff's commands on a Moodle export of lab 1. See docs/maintainers/speed.md.
func BenchmarkClass(b *testing.B) {
	for _, students := range []int{150, 1500} {
		b.Run(fmt.Sprint("students=", students), func(b *testing.B) {
			c := newMeasuredClass(b, students)
			c.measure("grade", c.grading("grade", "out")...)
			c.measure("unchanged", c.grading("grade", "out")...)
			c.measureBatch(func(*exec.Cmd) {})
			c.measure("override", "override", "-r", "out", "s7@example.org", "TestLamportRules1C", "1", "-reason", "benchmark")
			c.measure("forget", "forget", "-yes", "s8@example.org")
		})
	}
	for _, students := range []int{150, 1500} {
		b.Run(fmt.Sprint("unmatched=", students), func(b *testing.B) { measureUnmatched(b, students) })
	}
	b.Run("busy", func(b *testing.B) {
		c := newMeasuredClass(b, 150)
		for range 16 {
			c.background(exec.Command("sh", "-c", "while :; do :; done"))
		}
		c.measure("grade", c.grading("grade", "out")...)
		c.measureBatch(func(worker *exec.Cmd) {
			for childrenOf(worker.Process.Pid) == nil || !c.prints("status", "victim") { // wait until it is in a run
				time.Sleep(time.Second)
			}
			require.NoError(b, worker.Process.Kill())
		})
	})
}

// measureUnmatched grades a class with a typed roster, first with folder names that match it, and then with names that
// don't. One kind of name contains the student's ID, and the other resembles nobody. The folders are empty, so that the
// time for matching stands out.
func measureUnmatched(b *testing.B, students int) {
	c := newMeasuredCourse(b)
	letters := func(n int) string {
		return strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, strconv.Itoa(n))
	}
	const firstID = 20230001
	roster := []byte("name,student ID\n")
	for id := firstID; id < firstID+students; id++ {
		roster = fmt.Appendf(roster, "A%s B%[1]s,%d\n", letters(id), id)
	}
	require.NoError(b, os.WriteFile(filepath.Join(c.dir, "list.csv"), roster, 0o644))
	for _, class := range []struct {
		name   string
		folder func(id int) string
	}{
		{"matched", strconv.Itoa},
		{"similar", func(id int) string { return fmt.Sprint(id, "_lab1") }},
		{"unknown", func(id int) string { return "upload-" + letters(id-firstID) }},
	} {
		// One name always matches, because a roster that matches nobody looks like another class's.
		require.NoError(b, os.MkdirAll(filepath.Join(c.dir, class.name, strconv.Itoa(firstID)), 0o755))
		for id := firstID + 1; id < firstID+students; id++ {
			require.NoError(b, os.MkdirAll(filepath.Join(c.dir, class.name, class.folder(id)), 0o755))
		}
		const format = "grade -unsafe -lab lab1-clocks -parts 1C -jobs 2 -runs 1 -db warm-up/grader.db -roster list.csv -o out-%s %[1]s"
		c.proof = "out-" + class.name + "/grades.csv"
		c.measure(class.name, strings.Fields(fmt.Sprintf(format, class.name))...)
	}
}

var classRuns = flag.Int("class.runs", 20, "the runs of each test in BenchmarkClass")

// A measuredClass is a folder with submissions, a grading worksheet and a grader.
type measuredClass struct {
	b   *testing.B
	dir string
	env []string

	// proof is set if the grader may exit with an error because it holds grades. The command must write this file instead.
	proof string
}

// newMeasuredCourse returns a folder with a grader and the sample submissions, but without a class.
func newMeasuredCourse(b *testing.B) *measuredClass {
	root, err := filepath.Abs("..")
	require.NoError(b, err)
	c := &measuredClass{b: b, dir: b.TempDir()}
	c.env = append(os.Environ(), "DISTLABS_COURSE="+root, "GRADER_SALT=abc", "TMPDIR="+b.TempDir())
	for _, cmd := range []*exec.Cmd{
		exec.Command("go", "build", "-buildvcs=false", "-tags=servers", "-o", filepath.Join(c.dir, "grader"), "."),
		c.command("sample", "-lab", "lab1-clocks", "samples"),
		c.command("grade", "-unsafe", "-lab", "lab1-clocks", "-parts", "1C", "-runs", "1", "-o", "warm-up", "samples/ada"),
	} {
		out, err := cmd.CombinedOutput()
		require.NoError(b, err, "%s", out)
	}
	return c
}

func newMeasuredClass(b *testing.B, students int) *measuredClass {
	c := newMeasuredCourse(b)
	sheet := []byte("Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission),Last modified (grade)\n")
	for i := 1; i <= students; i++ {
		program := os.DirFS(filepath.Join(c.dir, "samples", classPrograms[i%len(classPrograms)]))
		// Each student's files have different paths, so that each is linted, as in a real class.
		folder := fmt.Sprintf("Student No%d_%[1]d_assignsubmission_file/work-%[1]d", i)
		require.NoError(b, os.CopyFS(filepath.Join(c.dir, "class", folder), program))
		sheet = fmt.Appendf(sheet, "Participant %d,Student No%[1]d,s%[1]d@example.org,Submitted for grading,,100.00,%q,-\n",
			i, "Saturday, 19 December 2020, 10:00 AM")
	}
	require.NoError(b, os.WriteFile(filepath.Join(c.dir, "sheet.csv"), sheet, 0o644))
	return c
}

func (c *measuredClass) command(args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(c.dir, "grader"), args...)
	cmd.Dir = c.dir
	cmd.Env = c.env
	return cmd
}

// grading returns the arguments that grade the class.
func (c *measuredClass) grading(command, out string) []string {
	const format = "%s -unsafe -lab lab1-clocks -jobs 2 -runs %d -roster sheet.csv -o %s class"
	return strings.Fields(fmt.Sprintf(format, command, *classRuns, out))
}

// prints reports whether a command prints some text.
func (c *measuredClass) prints(command, text string) bool {
	out, err := c.command(command).CombinedOutput()
	require.NoError(c.b, err, "%s", out)
	return bytes.Contains(out, []byte(text))
}

// background starts a process that ends with the benchmark.
func (c *measuredClass) background(cmd *exec.Cmd) *exec.Cmd {
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	require.NoError(c.b, cmd.Start())
	c.b.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
	return cmd
}

func (c *measuredClass) measure(name string, args ...string) {
	c.measureWhile(func() {}, name, args...)
}

// measureWhile runs the grader while it calls meanwhile. It reports the CPU time of the grader and its children, and the
// peak memory of the grader alone. Bubblewrap hides the CPU time of builds and runs, which is the same for any class here.
func (c *measuredClass) measureWhile(meanwhile func(), name string, args ...string) {
	var output bytes.Buffer
	cmd := c.command(args...)
	cmd.Stdout, cmd.Stderr = &output, &output
	c.background(cmd)
	meanwhile()
	peak := 0.0
	for now := peakMB(cmd.Process.Pid); now > 0; now = peakMB(cmd.Process.Pid) {
		peak = now
		time.Sleep(20 * time.Millisecond)
	}
	if err := cmd.Wait(); c.proof == "" {
		require.NoError(c.b, err, "%s", &output)
	} else {
		require.FileExists(c.b, filepath.Join(c.dir, c.proof), "%s", &output)
	}
	c.b.ReportMetric((cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), name+"-cpu-s")
	c.b.ReportMetric(peak, name+"-MB")
}

// measureBatch grades the class with two workers, and calls disturb with one of them. The grades must be final, and the
// same as those in the folder out.
func (c *measuredClass) measureBatch(disturb func(worker *exec.Cmd)) {
	server := storetest.Postgres(c.b)
	defer func(env []string) { c.env = env }(c.env)
	c.env = append(c.env, "GRADER_DB="+server.Address)
	victim := c.background(c.command("worker", "-unsafe", "-jobs", "1", "-name", "victim"))
	other := c.background(c.command("worker", "-unsafe", "-jobs", "1", "-name", "other"))
	c.measureWhile(func() { disturb(victim) }, "batch", c.grading("batch -wait", "batched")...)

	address, err := url.Parse(server.Address)
	require.NoError(c.b, err)
	var postgres int
	_, err = fmt.Sscan(c.read(address.Query().Get("host"), "data/postmaster.pid"), &postgres)
	require.NoError(c.b, err)
	c.b.ReportMetric(cpuSeconds(postgres), "postgres-cpu-s")
	c.b.ReportMetric(cpuSeconds(victim.Process.Pid)+cpuSeconds(other.Process.Pid), "workers-cpu-s")

	require.Equal(c.b, c.read(c.dir, "out/grades.csv"), c.read(c.dir, "batched/grades.csv"))
	for _, out := range []string{"out", "batched"} {
		require.Equal(c.b, strings.Count(c.read(c.dir, "sheet.csv"), "Participant "),
			strings.Count(c.read(c.dir, out+"/moodle.csv"), "Participant "), "grades in the upload")
		require.False(c.b, strings.Contains(c.read(c.dir, out+"/index.html"), `id="decisions"`), "a grade is held")
	}
}

func (c *measuredClass) read(dir, name string) string {
	text, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(c.b, err)
	return string(text)
}

// peakMB returns the most resident memory that a process has had, or 0 if it has ended.
func peakMB(pid int) float64 {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, value, _ := strings.Cut(string(status), "VmHWM:")
	var kB float64
	fmt.Sscan(value, &kB)
	return kB * 1024 / 1e6
}

// cpuSeconds returns the CPU time that a process and its descendants have used so far.
func cpuSeconds(pid int) (seconds float64) {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0
	}
	for _, field := range strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))[11:15] { // see proc_pid_stat(5)
		ticks, _ := strconv.ParseFloat(field, 64)
		seconds += ticks / 100
	}
	for _, child := range childrenOf(pid) {
		seconds += cpuSeconds(child)
	}
	return seconds
}

func childrenOf(pid int) (children []int) {
	lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	for _, list := range lists {
		text, _ := os.ReadFile(list)
		for field := range strings.FieldsSeq(string(text)) {
			child, _ := strconv.Atoi(field)
			children = append(children, child)
		}
	}
	return children
}
