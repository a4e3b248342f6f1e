package settings

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// chain has a lab in which 1B builds on 1A, and a test of 1C uses 1B. Part 1D is independent.
var chain = []marks.Lab{{Dir: "lab1-a", Parts: []marks.Part{
	{Name: "1A", Tests: []marks.Test{{Name: "Test1A", Points: 1}}},
	{Name: "1B", On: []string{"1A"}, Tests: []marks.Test{{Name: "Test1B", Points: 2}}},
	{Name: "1C", Tests: []marks.Test{{Name: "Test1C", Points: 3, On: "1B"}}},
	{Name: "1D", Tests: []marks.Test{{Name: "Test1D", Points: 4}}},
}}}

func TestPrerequisitesHaveNoPoints(t *testing.T) {
	for parts, want := range map[string][]string{
		"{1D: {}}":                    {"1D 4 false"},
		"{1C: {}}":                    {"1A 0 false", "1B 0 false", "1C 3 false"},
		"{1C: {bonus: true}}":         {"1A 0 true", "1B 0 true", "1C 3 true"},
		"{1B: {bonus: true}, 1C: {}}": {"1A 0 false", "1B 2 true", "1C 3 false"},
	} {
		c, err := Parse([]byte("labs: {lab1-a: {parts: "+parts+"}}"), chain, nil)
		require.NoError(t, err)
		graded := c.Graded(chain, nil)
		var got []string
		for _, part := range WithPrerequisites(chain, graded, c.LabNames())[0].Parts {
			got = append(got, fmt.Sprintf("%s %d %t", part.Name, part.Points(), part.Bonus))
		}
		require.Equal(t, want, got, parts)
		require.Equal(t, len(want) > 1, Gaps(&graded[0], graded) != nil, "init warns of prerequisites: %s", parts)
	}
}

// A key without a value must not count as left out.
func TestKeysNeedValues(t *testing.T) {
	for _, file := range []string{
		"labs: {lab1-a: {parts: {1A: {points: 8, bonus}}}}",
		"labs: {lab1-a: {parts: {1A: {points, bonus: true}}}}",
		"labs:\n  lab1-a:\n    parts:\n      1A:\n        bonus:\n",
		"late: {per_day: 5, most}",
	} {
		_, err := Parse([]byte(file), chain, nil)
		var mistake *Error
		require.ErrorAs(t, err, &mistake, file)
	}
}
