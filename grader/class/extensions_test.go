package class

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Dan is on time, Fay is two days late, and Gil is late despite a long extension. Hal has no submission, and Ivy has left.
func TestAnUnmatchedExtensionHoldsWhatItCouldImprove(t *testing.T) {
	const (
		roster = autumnClass + "hal,\n"
		times  = "dan,,2021-03-01 10:00\nfay,,2021-03-03 10:00\ngil,5 days,2021-03-07 10:00\n"
	)
	o := newOffice(t, threeTeams...)
	o.extensions = times
	o.gradeClass(roster+"ivy,\n", "2021-03-01")
	for _, tc := range []struct {
		row    string
		points []int
		isOpen bool
	}{
		{"fay@example.org,3 days,", []int{10, held, 9, 0}, true},
		{"fay@example.org,90m,", []int{10, 8, 9, 0}, true},
		{"fay@example.org,2999-01-01,", []int{10, held, held, held}, true},
		{"fay@example.org,,2021-03-04 10:00", []int{10, 8, held, held}, true},
		{",3 days,", []int{10, held, 9, 0}, true},
		{"fay@example.org,,", []int{10, 8, 9, 0}, false},
		{"hal,3 days,", []int{10, 8, 9, 0}, false},
		{"ivy,3 days,", []int{10, 8, 9, 0}, false},
	} {
		o.extensions = times + tc.row
		c := o.gradeClass(roster, "2021-03-01")
		require.Equal(t, tc.points, o.finalPoints(), tc.row)
		require.Equal(t, tc.isOpen, c.doubts.Extensions != nil, tc.row)
	}

	o.extensions = times + "fya,3 days,"
	o.gradeClass(roster, "2021-03-01")
	o.confirm("fay")
	o.gradeClass(roster, "2021-03-01")
	require.Equal(t, []int{10, 8, 9, 0}, o.finalPoints())
}

// The row matches the earlier roster, but its student hasn't left.
func TestANewRosterFormatDoesNotDropAnExtension(t *testing.T) {
	o := newOffice(t, threeTeams...)
	o.extensions = "team2,,2021-03-03 10:00\nf@example.org,3 days,\n"
	o.gradeClass(byAddress, "2021-03-01")
	require.Equal(t, []int{10, 10, 10}, o.finalPoints())
	o.gradeClass(autumnClass, "2021-03-01")
	require.Equal(t, []int{10, held, 10}, o.finalPoints())
}
