// Package warning has the table of everything that the grader tells the staff without holding a grade.
//
// Each warning needs a row in table.go, which says why printing it is enough:
//
//	fmt.Println(warning.MoodleDraft.Textf("%s left their files as a draft", name))
//
// If none of the reasons applies, because the problem could make a final grade wrong, then hold the grade with package
// doubt, or refuse the command.
package warning

import "fmt"

// A Kind is a row in the table.
type Kind struct {
	ground ground
	reason string
}

// A ground is one of the accepted reasons for only printing a problem.
type ground int

const (
	harmless    ground = iota + 1 // it can't change a grade
	held                          // something else holds the grades that it could change
	undecidable                   // no input shows whose grade is wrong
	chosen                        // the staff have decided it
)

// A Warning is a message of a known kind.
type Warning struct{ text string }

// Textf returns a warning of this kind.
func (Kind) Textf(format string, args ...any) Warning { return Warning{fmt.Sprintf(format, args...)} }

// Each returns a warning of this kind for each text.
func (Kind) Each(texts []string) (all []Warning) {
	for _, text := range texts {
		all = append(all, Warning{text})
	}
	return all
}

// Text returns the message, for a place that has its own heading.
func (w Warning) Text() string { return w.text }

// String returns the line for the terminal.
func (w Warning) String() string { return "warning: " + w.text }
