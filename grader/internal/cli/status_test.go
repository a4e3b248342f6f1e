package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/store"
)

// A printed command never has a password, or a mask in its place.
func TestAddressFlag(t *testing.T) {
	const inVariable = "postgres://grader:secret@db/grades"
	t.Setenv(store.AddressVariable, inVariable)
	for address, want := range map[string]struct {
		flag    string
		hasNote bool
	}{
		inVariable:                             {},
		"postgres://grader:other@db/grades":    {hasNote: true},
		"postgres://db/grades?password=secret": {hasNote: true},
		"postgres://db/grades?user=a&port=1":   {flag: " -db 'postgres://db/grades?user=a&port=1'"},
	} {
		flag, note := addressFlag(address)
		require.Equal(t, want.flag, flag, address)
		require.Equal(t, want.hasNote, note != "", address)
	}
}
