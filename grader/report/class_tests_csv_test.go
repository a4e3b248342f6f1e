package report

import (
	"encoding/csv"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestRulesAndRunsInTheTableOfTests(t *testing.T) {
	ended := func(verdict marks.Verdict, cause marks.Cause, rule string) marks.Outcome {
		return marks.Outcome{Verdict: verdict, Failures: []marks.Failure{{Cause: cause, Rule: rule}}}
	}
	rare, common := ended(marks.Fail, marks.CausePanic, "Rare"), ended(marks.Fail, marks.CauseViolation, "=Common")
	undecided := ended(marks.Broken, marks.CauseGrader, "Broken")
	lab, plan := markstest.Toy(), marks.Plan{Runs: 5}
	results := marks.Results{
		"TestCountsUp0A":     {rare, common, {Verdict: marks.Pass}, common, undecided},
		"TestCountsForTwo0A": slices.Repeat([]marks.Outcome{undecided}, 5),
		"TestGreets0B":       slices.Repeat([]marks.Outcome{{Verdict: marks.Pass}}, 5),
	}
	r := withResults(&Report{Lab: lab}, nil, []*marks.Grade{
		marks.Score(lab, marks.Submitted{Student: "ada"}, plan, nil, results, nil),
		marks.Score(lab, marks.Submitted{Student: "ben"}, plan, nil, nil, &marks.Rejection{Cause: marks.CauseCompile}),
	})
	r.Students[0].Result.Parts[0].Stubs = true
	r.Students[0].Result.Parts[0].Withheld = 0
	r.Students[0].Result.Parts[0].Tests[1].Withheld = 0
	r.Disclosure = &Disclosure{Public: map[string]bool{"TestGreets0B": true}}
	var text strings.Builder
	require.NoError(t, writeTests(&text, r))
	rows, err := csv.NewReader(strings.NewReader(text.String())).ReadAll()
	require.NoError(t, err)
	var got []string
	for _, row := range rows[:5] {
		got = append(got, strings.Join(row[slices.Index(rows[0], "points"):slices.Index(rows[0], "override")], ","))
	}
	require.Equal(t, []string{
		"points,max,verdict,cause,rule,other_rules,failed_runs,runs",
		"0,4,fail,violation,'=Common,Rare,3,5",
		"0,4,broken,,,,0,5",
		"2,2,pass,,,,0,5",
		"0,4,fail,compile,,,0,0",
	}, got)
	attempted := slices.Index(rows[0], "attempted")
	require.Equal(t, []string{"no", "yes"}, []string{rows[1][attempted], rows[3][attempted]}, "0A is a stub")
	hidden := slices.Index(rows[0], "hidden")
	require.Equal(t, []string{"yes", "no"}, []string{rows[1][hidden], rows[3][hidden]})
}

// The page that scripts rely on lists exactly the columns of the files, in their order.
func TestColumnsAreDocumented(t *testing.T) {
	page, err := os.ReadFile("../docs/reference/columns.md")
	require.NoError(t, err)
	documented := func(file string) (names []string) {
		_, section, _ := strings.Cut(string(page), "\n## "+file+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		for _, m := range regexp.MustCompile("(?m)^\\| `(.*?)` \\|").FindAllStringSubmatch(section, -1) {
			names = append(names, strings.Split(m[1], "`, `")...)
		}
		return names
	}
	lab := &marks.Lab{On: []string{"lab4-raft"}, Parts: []marks.Part{{Name: "5A"}, {Name: "5B"}}}
	require.Equal(t, gradeRows(withResults(&Report{Lab: lab}, nil, nil))[0], documented("grades.csv"))
	require.Equal(t, testColumns, documented("tests.csv"))
	require.Equal(t, costColumns, documented(costsFile))
}

// BenchmarkTestsCSV writes the table for 1,500 students and 150 tests, a tenth of which fail.
func BenchmarkTestsCSV(b *testing.B) {
	part := marks.PartScore{Name: "4A", Tests: make([]marks.TestScore, 150)}
	for i := range part.Tests {
		part.Tests[i] = marks.TestScore{Test: "TestLeaderStaysOnASlowNetwork4A", Max: 1, Runs: 20}
		if i%10 == 0 {
			part.Tests[i].Evidence = []marks.Evidence{{Rule: "ElectionSafety", Count: 3}}
		}
	}
	var grades []*marks.Grade
	for i := range 1500 {
		grades = append(grades, &marks.Grade{Student: "Student " + strconv.Itoa(i), Parts: []marks.PartScore{part}})
	}
	r := withResults(&Report{Lab: markstest.Toy()}, nil, grades)
	for b.Loop() {
		require.NoError(b, writeTests(io.Discard, r))
	}
}
