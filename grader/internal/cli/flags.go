package cli

import (
	"fmt"
)

// atLeastOne checks the value of the flag -runs.
func atLeastOne(runs int) error {
	if runs < 1 {
		return fmt.Errorf("-runs %d: the number must be at least 1", runs)
	}
	return nil
}
