package cli

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/result"
)

// till returns the lab of the toy course that builds on another.
func till(c *runner.Course) *marks.Lab { return &c.Labs[1] }

// The submissions in testdata/sets are of a lab that builds on another. Their reports show the results on
// the student's own files of that lab, and on the reference if the first did not earn all points.
func TestReportsOnSets(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	reportsOn(t, course, till(course), "testdata/sets/*.txtar", 2)
}

// A folder with the name of either lab is one submission, and not several.
func TestDiscoverKnowsTheLabsBelow(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"ada/lab0-toy/counter.go": ""})
	found, _, err := intake.Discover([]string{filepath.Join(dir, "ada")}, till(runnertest.Toy(t)).Dirs())
	require.NoError(t, err)
	require.Len(t, found, 1)
	require.Equal(t, "ada", found[0].Student)
}

// If the result on the reference counts, the submission always runs on it.
func TestTheReferenceCountsAlsoBesideFullMarks(t *testing.T) {
	course := runnertest.Toy(t)
	till(course).Counts = marks.Reference
	h := sourceFor(t, course, till(course), "testdata/sets/reference.txtar")
	grades := gradeAll(t, gradingFor(t, course, till(course), 1), h)
	require.Equal(t, marks.Reference, grades[0].Base)
	require.Equal(t, float64(grades[0].Max), grades[0].Points)
	require.Equal(t, marks.Own, grades[0].Other.Base)
	const line = "  8 of 8 points on the reference lab0-toy (8 on the student's own lab0-toy)"
	require.Equal(t, line, report.OneLine(grades[0]))
}

// The pages show both results, with different addresses for their tests and traces.
func TestPagesOfASet(t *testing.T) {
	course := runnertest.Toy(t)
	lab := till(course)
	var sources []intake.Source
	for _, name := range []string{"alone", "below-does-not-compile", "reference"} {
		sources = append(sources, sourceFor(t, course, lab, "testdata/sets/"+name+".txtar"))
	}
	wrong := sourceFor(t, course, lab, "testdata/sets/counts-by-one.txtar")
	const wrongSign = "package till\n\nfunc Sign(customer string) string { return customer }\n"
	intaketest.Write(t, wrong.Path, map[string]string{"sign.go": wrongSign})
	pages := &report.Report{Out: t.TempDir(), Lab: lab, Plan: marks.Plan{Runs: 1}}
	grades, err := gradingFor(t, course, lab, 1).Grade(t.Context(), append(sources, wrong), pages.Student)
	require.NoError(t, err)
	require.NoError(t, writeClass(pages, grades))

	at := filepath.Join(pages.Out, "staff", "counts-by-one")
	f, err := os.Open(filepath.Join(at, "index.html"))
	require.NoError(t, err)
	defer f.Close()
	root, err := html.Parse(f)
	require.NoError(t, err)
	ids := make(map[string]int)
	traces := make(map[string]int)
	for node := range root.Descendants() {
		for _, a := range node.Attr {
			switch {
			case a.Key == "id":
				ids[a.Val]++
			case a.Key == "href" && strings.HasPrefix(a.Val, "traces/"):
				require.FileExists(t, filepath.Join(at, a.Val))
				if filepath.Base(a.Val) != result.ShortFile && !strings.HasSuffix(a.Val, "-code.html") {
					traces[a.Val]++
				}
			}
		}
	}
	require.Equal(t, map[string]int{
		"cause-1":               1,
		"cause-2":               1,
		"TestSells1A":           1,
		"TestSign1B":            1,
		"reference":             1,
		"reference-TestSells1A": 1,
		"reference-TestSign1B":  1,
	}, ids)
	require.Len(t, traces, 3, "Sells on the own counter, Sign on both")

	g, err := os.Open(filepath.Join(pages.Out, "grades.csv"))
	require.NoError(t, err)
	defer g.Close()
	rows, err := csv.NewReader(g).ReadAll()
	require.NoError(t, err)
	for i := range rows {
		rows[i] = rows[i][:11] // identifiers follow
	}
	require.Equal(t, [][]string{
		{"student", "points", "max", "own", "reference", "1A", "1B", "late", "withheld", "verdict", "causes"},
		{"alone", "0", "8", "0", "5", "0", "0", "", "0", "fail", "ingest"},
		{"below-does-not-compile", "0", "8", "0", "5", "0", "0", "", "0", "fail", "compile"},
		{"reference", "8", "8", "8", "", "5", "3", "", "0", "pass", ""},
		{"counts-by-one", "0", "8", "0", "5", "0", "0", "", "0", "fail", "violation"},
	}, rows)
	index, err := os.ReadFile(filepath.Join(pages.Out, "index.html"))
	require.NoError(t, err)
	require.Contains(t, string(index),
		"the student's own lab0-toy, and “Reference” is the score on the reference solution. The first score counts")
}

// A missing file earns the same points as its stub.
func TestMissingFilesAreStubs(t *testing.T) {
	runnertest.Slow(t)
	toys := runnertest.Toy(t)
	till := &toys.Labs[1]
	reference, err := toys.Reference(till)
	require.NoError(t, err)
	whole, err := toys.Stubs(till)
	require.NoError(t, err)
	begun := make(map[string][]byte)
	for _, name := range []string{"till.go", "lab0-toy/counter.go"} {
		begun[name] = reference[name]
		whole[name] = reference[name]
	}
	var both []intake.Source
	for _, files := range []map[string][]byte{begun, whole} {
		dir := t.TempDir()
		require.NoError(t, disk.ReplaceAll(dir, files))
		both = append(both, intake.Source{Student: dir, Path: dir})
	}
	grades := gradeAll(t, gradingFor(t, toys, till.Plain(), 1), both...)
	require.Equal(t, []string{"sign.go", "lab0-toy/greet.go"}, grades[0].StandIns)
	require.Empty(t, grades[1].StandIns)
	for _, grade := range grades {
		require.Equal(t, 5, grade.Parts[0].Points)
		require.Equal(t, 0, grade.Parts[1].Points)
	}
}
