package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/store"
)

// The address of the database is not printed if the commands read it from the variable.
func TestAddressFlag(t *testing.T) {
	const address = "postgres://grader:secret@db/grades"
	require.Equal(t, " -db postgres://grader:xxxxx@db/grades", addressFlag(address))
	t.Setenv(store.AddressVariable, address)
	require.Empty(t, addressFlag(address))
}
