package commits

import (
	"fmt"
	"time"

	"distlabs/grader/say"
)

// A Doubt is a question about a student's work that the repository can't answer.
type Doubt struct {
	Kind   Kind      `json:"kind"`
	Commit Ref       `json:"commit,omitzero"`
	Date   time.Time `json:"date,omitzero"`    // the date that conflicts with the commit's; zero if it is unknown
	Detail string    `json:"detail,omitempty"` // a file, a branch or git's error, depending on Kind
	Day    int       `json:"day,omitempty"`    // the commit's late day, if the description depends on it
	Files  string    `json:"files,omitempty"`  // the digest of the ungraded files; may be ""

	// The true late penalty lies between these two values.
	MinPenalty int `json:"min_penalty,omitempty"`
	MaxPenalty int `json:"max_penalty,omitempty"`

	// Points is what the student had earned before the history changed. Only Appeared and Rewritten use it.
	Points int `json:"points,omitempty"`
}

// A Kind is the reason for a doubt. Reports store the values.
type Kind string

// These doubts are about when a commit's work was done.
const (
	Backdated  Kind = "backdated"  // one of its ancestors has a later date
	Redated    Kind = "redated"    // its author date differs, as after a rebase
	Merged     Kind = "merged"     // it merges older work
	Reset      Kind = "reset"      // it replaces a file with its stub
	Shallow    Kind = "shallow"    // its ancestors are missing from the clone
	Unsearched Kind = "unsearched" // git failed to read its ancestors
	Appeared   Kind = "appeared"   // it was missing when the class was graded, although its deadline or late day was over
)

// These doubts are about work that wasn't graded.
const (
	Elsewhere Kind = "elsewhere" // work wasn't on the graded branch at the deadline, or at the end of its late day
	Newer     Kind = "newer"     // work is newer than the forced commit
	Erased    Kind = "erased"    // a late commit replaced work with a stub
	Unmerged  Kind = "unmerged"  // the clone has fetched commits without merging them
	Rewritten Kind = "rewritten" // the commit that used to count has left the branch
	Extension Kind = "extension" // an extension may belong to this student or to another one
)

// String describes the doubt to the staff.
func (d Doubt) String() string {
	date := say.Time(d.Date)
	switch d.Kind {
	case Backdated:
		if d.Day > 0 {
			return fmt.Sprintf("%s may be later than it looks, because it is based on a commit dated %s", d.Commit, date)
		}
		return fmt.Sprintf("%s looks on time, but it is based on a commit dated %s", d.Commit, date)
	case Redated:
		return fmt.Sprintf("%s contains work with the author date %s, so it may have been rebased", d.Commit, date)
	case Merged:
		return fmt.Sprintf("%s is late, but it merges work from %s", d.Commit, date)
	case Reset:
		return fmt.Sprintf("%s replaced %s with its stub, which wasn't counted as late work because "+
			"a course update can do that", d.Commit, d.Detail)
	case Shallow:
		return fmt.Sprintf("%s is late, but the clone has only the newest commits", d.Commit)
	case Unsearched:
		return fmt.Sprintf("the history of %s can't be searched (%s)", d.Commit, d.Detail)
	case Extension:
		return fmt.Sprintf("the extension in %s matches several students", d.Detail)
	case Appeared:
		if d.Day > 0 || d.MinPenalty > 0 {
			return fmt.Sprintf("%s may be later than it looks, because it was missing when the class was graded on %s",
				d.Commit, date)
		}
		return fmt.Sprintf("%s looks on time, but its work was missing when the class was graded on %s", d.Commit, date)
	case Newer:
		return fmt.Sprintf("%s has work that the forced commit lacks", d.Commit)
	case Elsewhere:
		if d.Day > 0 {
			return fmt.Sprintf("%s has work from late day %d that may not have been on the graded branch that day",
				d.Commit, d.Day)
		}
		return fmt.Sprintf("%s has on-time work that wasn't on the graded branch at the deadline", d.Commit)
	case Erased:
		return fmt.Sprintf("%s has work that was replaced with a stub after the deadline", d.Commit)
	case Unmerged:
		return fmt.Sprintf("%s has commits that were fetched but not merged, so they weren't graded", d.Detail)
	case Rewritten:
		return fmt.Sprintf("%s earned %d %s, but is no longer on the graded branch",
			d.Commit, d.Points, say.Plural(d.Points, "point"))
	}
	return fmt.Sprintf("%s is in doubt (%s)", d.Commit, d.Kind) // a newer grader wrote the report
}

// IsAboutClone reports whether the staff's clone is incomplete, so that updating it removes the doubt.
func (d Doubt) IsAboutClone() bool { return d.Kind == Shallow || d.Kind == Unmerged }
