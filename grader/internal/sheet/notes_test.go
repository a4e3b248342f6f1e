package sheet

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestANoteContradictsAnExtensionOnlyIfItIsAboutTheRequest(t *testing.T) {
	for _, note := range []string{
		"denied", "DENIED (asked too late)", "the dean rejected this", "not approved", "wasn't granted", "still pending",
		"cancelled", "request was cancelled", "approved, later withdrawn", "approved but cancelled", "granted; dean revoked it",
		"flight cancelled - denied", "abgelehnt", "for lab 2", "Lab3 only",
	} {
		assert.True(t, Contradicts(note, "lab1-clocks"), note)
	}
	for _, note := range []string{
		"", "flu", "Approved: flight cancelled", "flight cancelled", "visa denied, approved by the dean",
		"granted (card declined at the clinic)", "not able to work", "depending on the doctor", "lab 1 and lab 2",
	} {
		assert.False(t, Contradicts(note, "lab1-clocks"), note)
	}
}
