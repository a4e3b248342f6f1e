package labcheck

import (
	"maps"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

func TestOnlyVariantsOfASeparatePartRunItsTests(t *testing.T) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)

	service := []string{"5A", "5B", "5C", "5D", "5E"}
	variants, err := variety.matching(regexp.MustCompile("^(asks-in-turn|txn-optimistic)$"))
	require.NoError(t, err)
	require.Equal(t, service, variants[0].Parts)
	require.Equal(t, []string{"5T"}, variants[1].Parts)

	reference, err := variety.combination()
	require.NoError(t, err)
	require.Empty(t, reference.Parts, "the reference runs all tests")

	for file, want := range map[string][]string{
		"server.go":         service,
		"lab4-raft/raft.go": service,
		"txn_node.go":       {"5T"},
		"txn_new.go":        {"5T"},
		"group_state.go":    {"5R"},
	} {
		edited := maps.Clone(variety.reference)
		edited[file] = []byte("changed")
		require.Equal(t, want, variety.separation.partsToTest(variety.reference, edited), file)
	}
}
