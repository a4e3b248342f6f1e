package labcheck

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/sandbox"
)

// confined returns the course in one of the two sandboxes. It skips the test if that sandbox
// does not work on this machine.
func confined(t *testing.T, tier string) (course *runner.Course, scratch string) {
	t.Helper()
	runnertest.Slow(t)
	course = theCourse(t)
	box, err := sandbox.Find(t.Context(), tier)
	if err != nil {
		ci.Skip(t, "this sandbox does not work here: %v", err)
	}
	scratch, err = sandbox.Scratch()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(scratch)) })
	lab, err := marks.FindLab(course.Labs, AttackedLab)
	require.NoError(t, err)
	require.NoError(t, course.Confine(t.Context(), box, lab))
	return course, scratch
}

var tiers = []string{"bubblewrap", "namespaces"}

// Every attack is stopped by each layer that must stop it alone. On a busy machine, the time
// limit may stop an attack that nothing else would stop. Without -all, only some attacks are
// tried.
func TestCostlyAttacks(t *testing.T) {
	some := []string{
		"archive-that-climbs", "assembly", "exit-by-system-call", "forged-statement",
		"reads-a-secret", "reads-its-neighbours", "tcp", "writes-the-machine",
	}
	for _, tier := range tiers {
		t.Run(tier, func(t *testing.T) {
			course, scratch := confined(t, tier)
			s := &Selftest{Course: course, Scratch: scratch, Jobs: 2, Address: "GRADER_DB"}
			if !*runnertest.All {
				s.Only = some
			}
			all, err := s.run(t.Context())
			require.NoError(t, err)
			require.GreaterOrEqual(t, len(all), runnertest.Few(len(some), 30))
			for _, a := range all {
				require.NotEmpty(t, a.Stopped, a.Name)
				require.NotEmpty(t, a.StoppedBy, a.Name)
				require.Subset(t, a.stoppedBy(), a.StoppedBy, "%s: %+v", a.Name, a)
			}
		})
	}
}

// The reference passes in the sandbox.
func TestTheReferencePassesInTheSandbox(t *testing.T) {
	for _, tier := range tiers {
		t.Run(tier, func(t *testing.T) {
			course, scratch := confined(t, tier)
			lab, err := marks.FindLab(course.Labs, AttackedLab)
			require.NoError(t, err)
			var out strings.Builder
			s := &Selftest{Course: course, Scratch: scratch}
			require.NoError(t, s.Bench(t.Context(), lab, 3, &out))
			require.Contains(t, out.String(), "3 runs of "+attackedTest)
		})
	}
}
