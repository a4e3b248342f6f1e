package cli

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

// A new command gets the short names only if its flags have the usual placeholders.
func TestEveryFlagForLabsOrPartsAcceptsShortNames(t *testing.T) {
	for _, command := range newCommandLine().newParser().Model.Children {
		for _, flag := range command.Flags {
			switch {
			case flag.Name == "lab", flag.Name == "labs":
				require.Equal(t, labPlaceholder, flag.PlaceHolder, command.Name)
			case flag.Name == "parts" && flag.Target.Kind() != reflect.Bool:
				require.Contains(t, flag.Aliases, "part", command.Name)
			}
		}
	}
}

func TestListsGetCanonicalNames(t *testing.T) {
	line := newCommandLine()
	args := []string{"release", "-lab", "lab0,./lab1-till/,lab", "-part", "0b, 0a", "-parts=0B,9z", "-handout-solutions", "0"}
	require.NoError(t, line.parse(line.newParser(), args))
	require.Equal(t, []string{"lab0-toy", "lab1-till", "lab"}, line.Release.Labs)
	require.Equal(t, []string{"0B", "0A", "9z"}, line.Release.Parts)
	require.Equal(t, []string{"lab0-toy"}, line.Release.Handout)
}
