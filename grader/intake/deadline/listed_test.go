package deadline

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestListedCellsKeepTheirStoredForm(t *testing.T) {
	var cells Cells
	cells.add(timeHeading, "2026-11-30")
	cells.add(deadlineHeading, "2 days; see the mail")
	cells.add(timeHeading, "2026-11-30")
	stored, err := cells.MarshalText()
	require.NoError(t, err)
	require.Equal(t, "deadline 2 days; see the mail; handed in 2026-11-30", string(stored))

	var read Cells
	require.NoError(t, read.UnmarshalText(stored))
	require.Equal(t, cells, read)
	require.Equal(t, []string{"handed in 2026-11-30"}, read.Times())
}
