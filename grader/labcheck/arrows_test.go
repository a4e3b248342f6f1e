package labcheck

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

// arrowEnds returns the labels of the events at which each arrow of a diagram starts and ends.
const arrowEnds = `[...document.querySelectorAll("#plot .arrow[marker-end]:not(.reply)")].map(arrow => {
	const labelAt = ({x, y}) => [...document.querySelectorAll("#plot .ev")].find(event => {
		const {e, f} = event.transform.baseVal[0].matrix;
		return Math.hypot(e - x, f - y) < 7;
	}).textContent;
	return [0, arrow.getTotalLength()].map(length => labelAt(arrow.getPointAtLength(length))).join(" → ");
})`

// In a diagram of logical clocks, each receive has exactly one arrow, whether or not its message used the network.
func TestLogicalClocksHaveArrows(t *testing.T) {
	b := browsertest.Open(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab1-clocks")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	binary := binaryOf(t, course, lab, reference)
	diagram := func(test string) *browsertest.Tab {
		file := filepath.Join(t.TempDir(), "trace")
		run := exec.CommandContext(t.Context(), binary, "-test.run=^"+test+"$", "-sim.seed=1", "-sim.trace="+file)
		run.Dir = course.Path(lab.Dir)
		out, err := run.CombinedOutput()
		require.NoError(t, err, "%s", out)
		stored, err := trace.Read(strings.NewReader(runnertest.ReadText(t, file)))
		require.NoError(t, err)
		var page bytes.Buffer
		require.NoError(t, trace.WriteHTML(&page, stored, trace.HTMLOptions{}))
		require.NoError(t, os.WriteFile(file+".html", page.Bytes(), 0o644))
		return b.Open(t, browsertest.FileURL(file+".html", ""), 1366, 6000)
	}

	require.Equal(t, []any{
		"send m1 at 3 (process 0) → receive m1 at 4 (process 1)",
		"send m2 at 5 (process 1) → receive m2 at 8 (process 2)",
		"send m1 at 3 (process 0) → receive m1 at 6 (process 1)",
	}, diagram("TestLamportRules1C").Eval(arrowEnds))
	require.Equal(t, []any{
		"send m1 at (2,0,0) → receive m1 at (2,1,0)",
		"send m2 at (2,2,0) → receive m2 at (2,2,2)",
	}, diagram("TestVectorRules1D").Eval(arrowEnds))

	networked := diagram("TestTotalOrder1C")
	receives := strings.Count(networked.Text("#plot"), "receive m")
	require.NotZero(t, receives)
	require.Len(t, networked.Eval(arrowEnds), receives)
}
