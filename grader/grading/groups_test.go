package grading

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/review/record"
)

const groupsBook = "Student,ID,SIS User ID,hand_in\nAda Adler,1,91,\nBen Brook,2,92,\nCleo Cole,3,93,\nDan Dunn,4,94,\nEve Eck,5,95,\n"

func TestCanvasGroupsGetNoSilentZeros(t *testing.T) {
	grade := func(uploads ...string) *office {
		for i, name := range uploads {
			uploads[i] = fmt.Sprintf("%s_%d_900%[2]d_greet.go", name, i+1)
		}
		o := newOffice(t, uploads...)
		o.gradeClass(groupsBook, "2021-03-01")
		return o
	}
	o := grade("adlerada", "brookben")
	require.NotContains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 0, 0, 0}, o.finalPoints())

	o = grade("pair1", "brookben")
	require.Equal(t, []int{10, 10, held, held, held}, o.finalPoints())

	o = grade("pair1", "pair2", "colecleo", "dunndan")
	require.Contains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 10, 10, held}, o.finalPoints())

	o = grade("pair1", "pair2")
	require.Equal(t, []int{10, 10, held, held, held}, o.finalPoints())
	o.confirm("Eve Eck")
	require.Equal(t, []int{10, 10, held, held, 0}, o.finalPoints())
	o.confirm("")
	o.gradeClass(groupsBook, "2021-03-01")
	require.Equal(t, []int{10, 10, 0, 0, 0}, o.finalPoints())

	o = grade("pair1", "pair2")
	o.gradeClass(strings.Replace(groupsBook, "93,", "93,pair1", 1), "2021-03-01")
	require.Equal(t, []int{10, 10, 10, held, held}, o.finalPoints())
	o.gradeClass(strings.Replace(groupsBook, "94,", "94,pair2", 1), "2021-03-01")
	require.NotContains(t, o.warnings, "hand_in")
	require.Equal(t, []int{10, 10, 10, 10, 0}, o.finalPoints())
}

// gradeUploads replaces the export. Each upload is a name, a user ID and a file ID.
func (o *office) gradeUploads(roster string, uploads ...string) []int {
	require.NoError(o, os.RemoveAll(filepath.Join(o.dir, "export")))
	for _, name := range uploads {
		o.write("export/"+name+"_greet.go", "package toy // "+name[len(name)-4:], semesterBegin)
	}
	o.gradeClass(roster, "2021-03-01")
	return o.finalPoints()
}

func TestConfirmedZerosLastUntilAnotherGroupSubmits(t *testing.T) {
	o := newOffice(t)
	o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9002")
	o.confirm("")
	require.Equal(t, []int{10, 10, held, 0, 0}, o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9003", "colecleo_LATE_3_9004"),
		"only the late upload is held, because its time is unknown")
	for i := range 2 {
		require.Equal(t, []int{10, 10, 10, held, held}, o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9003", "pair3_3_9005"))
		require.Equal(t, i == 0, strings.Contains(o.warnings, "pair3"), "the upload that ended the confirmation is named once")
	}
	o.confirm("")
	o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9003")
	require.Equal(t, []int{10, 10, 10, 0, 0}, o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9003", "pair3_3_9005"))
}

func TestAReportWithoutMostlyGroupsKeepsItsZerosUntilItIsGraded(t *testing.T) {
	o := newOffice(t)
	o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9002")
	file := filepath.Join(o.out, record.File)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), "mostly_groups", "unknown", 1)), 0o644))
	require.Equal(t, []int{10, 10, 0, 0, 0}, o.finalPoints())
	require.Equal(t, []int{10, 10, held, held, held}, o.gradeUploads(groupsBook, "pair1_1_9001", "pair2_2_9002"))
}

func TestAGroupKeepsItsDecisionsWhenAMemberLeaves(t *testing.T) {
	const heads = "Student,ID,SIS User ID,hand_in\nCleo Cole,3,93,\nDan Dunn,4,94,none\n"
	for name, tc := range map[string]struct {
		before, after string // the roster's other rows
		was, now      string // the other uploads
		points        []int
	}{
		"with hand_in":   {"Ada Adler,1,91,pair1\nBen Brook,2,92,pair1", "Ben Brook,2,92,pair1", "pair1_1_9001", "pair1_2_9001", []int{8}},
		"with new files": {"Ada Adler,1,91,\nBen Brook,2,92,", "Ben Brook,2,92,", "pair1_1_9001", "pair1_2_9002", []int{8}},
		"the member works alone": {
			"Ada Adler,1,91,pair1\nBen Brook,2,92,pair1", "Ada Adler,1,91,adlerada\nBen Brook,2,92,pair1",
			"pair1_1_9001", "pair1_2_9001 adlerada_1_9002", []int{10, 8},
		},
		"a namesake is no group": {"Kim Lee,1,91,\nKim Lee,2,92,", "Kim Lee,2,92,", "leekim_1_9001", "leekim_2_9002", []int{10}},
	} {
		o := newOffice(t)
		o.gradeUploads(heads+tc.before, tc.was, "colecleo_3_9003")
		o.deduct("91")
		for range 2 {
			o.gradeUploads(heads+tc.after, strings.Fields(tc.now+" colecleo_3_9003")...)
			var points []int
			for _, s := range o.standings()[2:] {
				points = append(points, int(s.Points))
			}
			require.Equal(t, tc.points, points, name)
		}
	}
}
