package calendar

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestImpossibleTimesAreUnknown(t *testing.T) {
	for year, want := range map[int]bool{-1: false, 1980: false, 2026: true, 9999: false, 58804: false} {
		require.Equal(t, want, IsKnown(time.Date(year, 6, 1, 0, 0, 0, 0, time.UTC)), year)
	}
}
