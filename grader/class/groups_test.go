package class

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCanvasGroupsGetNoSilentZeros(t *testing.T) {
	const book = "Student,ID,SIS User ID,hand_in\nAda Adler,1,91,\nBen Brook,2,92,\nCleo Cole,3,93,\nDan Dunn,4,94,\nEve Eck,5,95,\n"
	grade := func(uploads ...string) *office {
		for i, name := range uploads {
			uploads[i] = fmt.Sprintf("%s_%d_900%[2]d_greet.go", name, i+1)
		}
		o := newOffice(t, uploads...)
		o.gradeClass(book, "2021-03-01")
		return o
	}
	o := grade("pair1", "brookben")
	require.NotContains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 0, 0, 0}, o.finalPoints())

	o = grade("pair1", "pair2", "colecleo", "dunndan")
	require.Contains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 10, 10, 0}, o.finalPoints())

	o = grade("pair1", "pair2")
	require.Equal(t, []int{10, 10, held, held, held}, o.finalPoints())
	o.confirm("Eve Eck")
	require.Equal(t, []int{10, 10, held, held, 0}, o.finalPoints())
	o.confirm("")
	o.gradeClass(book, "2021-03-01")
	require.Equal(t, []int{10, 10, 0, 0, 0}, o.finalPoints())

	o = grade("pair1", "pair2")
	o.gradeClass(strings.Replace(book, "93,", "93,pair1", 1), "2021-03-01")
	require.Equal(t, []int{10, 10, 10, held, held}, o.finalPoints())
	o.gradeClass(strings.Replace(book, "94,", "94,pair2", 1), "2021-03-01")
	require.NotContains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 10, 10, 0}, o.finalPoints())
}
