package main

import (
	"fmt"

	"distlabs/grader/machine"
)

// jobs returns how many processes run at the same time. The default depends on the processors and
// the memory of this computer, or of its control group.
func jobs(n int) int {
	if n > 0 {
		return n
	}
	return machine.Here().Jobs(defaultLimits.Memory)
}

// atLeastOne checks the value of the flag -runs.
func atLeastOne(runs int) error {
	if runs < 1 {
		return fmt.Errorf("-runs %d: the number must be at least 1", runs)
	}
	return nil
}
