// Package unexported lets the grader read facts that package handin keeps out of its API, because every exported name is
// permanent. Package handin sets these functions when it is initialised.
package unexported

import "time"

var (
	// WrittenAt returns the time of the newest graded file in the archives of a handin.HandIn, or zero if there is none.
	WrittenAt func(handIn any) time.Time

	// Misplaced returns the paths of the files in a handin.Unopened that are outside the labs' folders.
	Misplaced func(unopened any) []string
)
