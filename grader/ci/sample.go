package ci

import (
	"crypto/sha256"
	"os"
)

// sampleVariable holds the commit that .ci/run is testing.
const sampleVariable = "DISTLABS_SAMPLE"

// InSample reports whether a sweep should check a mutant. CI checks about a quarter of them, and each commit gets another
// quarter. Everywhere else, a sweep checks all of them.
//
// Use it only for mutants that make check runs, so that CI still runs every mutant.
func InSample(mutant string) bool {
	commit := os.Getenv(sampleVariable)
	return commit == "" || sha256.Sum256([]byte(commit + " " + mutant))[0]%4 == 0
}
