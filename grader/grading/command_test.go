package grading

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/deadline"
)

func TestArgumentsRepeatAGrading(t *testing.T) {
	o := Options{
		Lab:          "lab0-toy",
		Parts:        []string{"0A", "0B"},
		Runs:         20,
		Salt:         "a secret",
		SaltTyped:    true,
		ProgramFlags: []string{"-no-settings"},
		Jobs:         3,
		BrokenAgain:  true,
		Dates:        deadline.Dates{Zone: "Europe/Berlin", BeforeDeadline: true},
		Commit:       map[string]string{"ada": "1a2b"},
		DB:           "postgres://user:password@localhost/grades",
		Out:          "out",
		Paths:        []string{"class.zip"},
	}
	const want = "-lab lab0-toy -parts '0A,0B' -salt 'a secret' -zone Europe/Berlin -before-deadline " +
		"-commit 'ada=1a2b' -no-settings -o out class.zip"
	require.Equal(t, want, strings.Join(o.arguments(), " "))
}

// A batch's runs are on its server, so grade would repeat all of them.
func TestABatchIsRepeatedAsABatch(t *testing.T) {
	o := Options{Lab: "lab0-toy", Out: "out", DB: "postgres://grader@localhost/runs", BatchFlags: []string{"-wait"}}
	require.Contains(t, o.GradeCommand(), " batch -wait -lab lab0-toy -o out")
	o.DB = "runs.db" // after regrade -db
	require.Contains(t, o.GradeCommand(), " grade -lab lab0-toy -db runs.db -o out")
}
