package runner

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
)

// A forbidden line is reported once, by the rules of the lab.
func TestVetRefusesALineOnce(t *testing.T) {
	course := toyCourse(t)
	files := map[string][]byte{"a.go": []byte("package toy\n\nimport \"os\"\nimport \"unsafe\"\n")}
	_, err := course.Vet(t.Context(), intake.Of("ada", files), &course.Labs[0])
	var rejection *marks.Rejection
	require.ErrorAs(t, err, &rejection)
	require.Len(t, rejection.Lines, 1)
	require.Contains(t, rejection.Lines[0], "a.go:4: ForbiddenImport: Package unsafe")
}

// A file that cannot be parsed is refused, because the compiler may accept it.
func TestVetStopsWhatItCannotRead(t *testing.T) {
	course := toyCourse(t)
	nested := strings.Repeat("(", 200_000) + "unsafe.Sizeof(1)" + strings.Repeat(")", 200_000)
	deep := "package toy\n\nimport \"unsafe\"\n\nvar x = " + nested + "\n"
	_, err := course.Vet(t.Context(), intake.Of("ada", map[string][]byte{"a.go": []byte(deep)}), &course.Labs[0])
	var rejection *marks.Rejection
	require.ErrorAs(t, err, &rejection)
	require.Equal(t, marks.CauseCompile, rejection.Cause)
	require.Contains(t, rejection.Lines[0], "nesting")
}

// A submission for which the lint does not end is refused after a limited time.
func TestVetEnds(t *testing.T) {
	skipInMakeTest(t)
	defer func(l sandbox.Limits) { linterLimits = l }(linterLimits)
	linterLimits.Real = time.Second
	var doubled strings.Builder
	doubled.WriteString("package toy\n\ntype T0 int\n")
	for i := range 50 {
		fmt.Fprintf(&doubled, "type T%d struct{ a, b T%d }\n", i+1, i)
	}
	course := toyCourse(t)
	sub := intake.Of("ada", map[string][]byte{"a.go": []byte(doubled.String())})
	_, err := course.Vet(t.Context(), sub, &course.Labs[0])
	var rejection *marks.Rejection
	require.ErrorAs(t, err, &rejection)
	require.Equal(t, marks.CauseLint, rejection.Cause)
	require.Contains(t, rejection.Lines[0], "within 1s")
}
