package intake

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// A submission that cannot be read gets 0 points only if the cause is known to be the student's. Any other error may
// come from the staff's download, clone or computer, so the staff must look at it.

// A mistake is an error that the student is known to have caused.
type mistake struct{ error }

func (m mistake) Unwrap() error { return m.error }

// mistakef is like [fmt.Errorf], for an error which shows that the student submitted no work.
func mistakef(format string, args ...any) error { return mistake{fmt.Errorf(format, args...)} }

// A refusal is a mistake that kept the grader from seeing the student's work. See [UnreadWork].
type refusal struct{ error }

func (r refusal) Unwrap() error { return r.error }

// refusalf is like [fmt.Errorf], for a refusal.
func refusalf(format string, args ...any) error { return refusal{mistakef(format, args...)} }

// IsMistake reports whether the student is known to have caused an error of [Source.Read] or [Tree.DropVersions].
func IsMistake(err error) bool { return errors.As(err, new(mistake)) }

// NeedsStaff reports whether an error text from an old report describes an error that the staff must look at,
// because it is unclear what the student submitted. Old reports do not store the kind of an error. For an
// error value, use [IsMistake].
func NeedsStaff(text string) bool {
	// These are the texts that released versions wrote. Do not update them when a message changes.
	causes := []string{
		"it is a shallow clone",
		"may have been pushed in time",
		"needs Git 2.45 or newer",
		"git is not installed",
		"git cannot read it",
		"git could not read the repository",
		"is missing in the repository",
		"refers to objects in another repository",
		"Git LFS, and the repository does not have its contents",
		"cannot be read: ",
	}
	return slices.ContainsFunc(causes, func(cause string) bool { return strings.Contains(text, cause) })
}
