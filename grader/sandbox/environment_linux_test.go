package sandbox

import (
	"fmt"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
)

func init() {
	acts["print TMPDIR"] = func() { fmt.Print(os.Getenv("TMPDIR")) }
}

// Callers override a variable by appending it, as they would without a sandbox.
func TestTheLastValueOfAVariableCounts(t *testing.T) {
	for _, tier := range tiers {
		t.Run(tier, func(t *testing.T) {
			s, err := Find(t.Context(), tier)
			if err != nil {
				ci.Skip(t, "this sandbox does not work here: %v", err)
			}
			program, box, dir := boxOfOurs(t)
			cmd := exec.Command(program)
			cmd.Env = []string{"SANDBOX_TEST_AS=print TMPDIR", "TMPDIR=/first", "TMPDIR=/last"}
			p, err := RunIn(t.Context(), s, cmd, box, Limits{Real: time.Minute, Output: 1000}, dir)
			require.NoError(t, err)
			require.Equal(t, "/last", p.Stdout, p.Stderr)
		})
	}
}
