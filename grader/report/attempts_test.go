package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestASkippedPartIsNotAListOfBugs(t *testing.T) {
	lab := markstest.Toy()
	skipped := toyGrade(lab, "ada", map[string]marks.Failure{"TestGreets0B": violationOf("StubRule")})
	skipped.Parts[1].Stubs = true
	for name, text := range feedbackFor(t, &Report{Lab: lab}, skipped) {
		require.Contains(t, text, notAttempted, name)
		require.NotContains(t, text, "StubRule", name)
	}

	attempted := toyGrade(lab, "ben", map[string]marks.Failure{"TestGreets0B": violationOf("Greets")})
	class := []*marks.Grade{skipped, attempted}
	rules := brokenRules(class)
	require.Len(t, rules, 1)
	require.Equal(t, "Greets", rules[0].Rule)
	require.Equal(t, []RuleView{{Rule: "0B", Of: 2, Grades: []*marks.Grade{skipped}}}, unwrittenParts(lab, class))
}

func TestAnAttemptThatLacksAnEarlierPartSaysSo(t *testing.T) {
	lab := markstest.Toy()
	g := toyGrade(lab, "ada", map[string]marks.Failure{"TestGreets0B": violationOf("Greets")})
	g.Parts[1].Lacks = []string{"4D"}
	for name, text := range feedbackFor(t, &Report{Lab: lab}, g) {
		require.Contains(t, text, "Part 0B builds on part 4D, for which your submission has no code.", name)
		require.Contains(t, text, "violated Greets", name)
	}
}
