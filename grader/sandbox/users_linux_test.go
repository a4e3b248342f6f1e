package sandbox

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
)

// Two boxes never have the same user, also if they belong to different graders on one machine.
func TestAUserIsLentOnce(t *testing.T) {
	ci.SkipUnlessRoot(t)
	first, done, err := lend(Box{Own: true})
	require.NoError(t, err)
	defer done()
	lastUser.Add(-1) // like another grader
	second, doneToo, err := lend(Box{Own: true})
	require.NoError(t, err)
	defer doneToo()
	require.NotEqual(t, first, second)
}
