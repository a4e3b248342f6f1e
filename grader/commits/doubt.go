package commits

import (
	"fmt"
	"time"

	"distlabs/grader/internal/format"
)

// A Doubt is a second possibility that the evidence leaves open.
type Doubt struct {
	Kind   Kind      `json:"kind"`
	Commit Ref       `json:"commit,omitzero"`
	Date   time.Time `json:"date,omitzero"`    // the date that conflicts with the commit's; zero if it is unknown
	Detail string    `json:"detail,omitempty"` // a file, a branch or git's error, depending on Kind
	Day    int       `json:"day,omitempty"`    // the commit's late day, if the description depends on it

	// For Unfetched, Date is the last successful fetch. Missed is the next cutoff. If there is no further cutoff, OthersAt
	// is the class's newest fetch instead.
	Missed   time.Time `json:"missed,omitzero"`
	OthersAt time.Time `json:"others_at,omitzero"`

	// Instead lists the commits that count if the second possibility is true. It is nil if they are unknown.
	Instead []Option `json:"instead,omitempty"`

	// If the doubt is about ungraded work, which is the last of those commits, then Files identifies that work and
	// MinPenalty is its late penalty. For Unfetched, MinPenalty is the lowest penalty for the work that we couldn't see.
	Files      string `json:"files,omitempty"`
	MinPenalty int    `json:"min_penalty,omitempty"`

	// MaxPenalty is the highest possible late penalty. Only reports without [Evidence] have it.
	MaxPenalty int `json:"max_penalty,omitempty"`

	// Points is what the student had earned before the history changed. It is set only if Instead is nil, for Appeared
	// and Rewritten.
	Points float64 `json:"points,omitempty"`

	// KnownAs is the key under which an older grader asked the same question, or "". See [Doubt.Key].
	KnownAs string `json:"known_as,omitempty"`
}

// A Kind is the reason for a doubt. Reports store the values.
type Kind string

// These doubts are about a commit's date.
const (
	Backdated Kind = "backdated" // one of its ancestors has a later date
	Future    Kind = "future"    // it already existed before its date
	Redated   Kind = "redated"   // its author date differs, as after a rebase
	Merged    Kind = "merged"    // it merges older work
	Reset     Kind = "reset"     // it replaces a file with its stub
	Unreached Kind = "unreached" // it arrived while its repository wasn't fetched, although others were
	Appeared  Kind = "appeared"  // it was missing when the class was graded, although its deadline or late day was over
)

// These doubts are about work that doesn't count.
const (
	Elsewhere   Kind = "elsewhere"    // work may have been on the graded branch at the end of a period
	WrongBranch Kind = "wrong branch" // work was never on the graded branch; it matters only if that branch passes no test
	Newer       Kind = "newer"        // work is newer than the forced commit
	Erased      Kind = "erased"       // a late commit replaced work with a stub
	Rewritten   Kind = "rewritten"    // a commit that was on the graded branch has left it
)

// These doubts are about the evidence itself.
const (
	Moved      Kind = "moved"      // the repository's URL or default branch has changed
	Unfetched  Kind = "unfetched"  // the fetches stopped while work could still count
	Unmerged   Kind = "unmerged"   // the clone has fetched commits without merging them
	Shallow    Kind = "shallow"    // older commits are missing from the clone
	Unsearched Kind = "unsearched" // the history or the record of fetches can't be read
	Extension  Kind = "extension"  // an extension may belong to this student or to another one
)

// Key identifies the question that the staff answer when they confirm a grade. Reports store it.
func (d Doubt) Key() string {
	switch {
	case d.KnownAs != "":
		return d.KnownAs
	case d.Kind == Unfetched && !d.IsUnfetchedSinceDeadline(): // each outage is a new question
		return fmt.Sprintf("%s since %d", Unfetched, d.Date.Unix())
	case d.Files == "":
		return fmt.Sprintf("%s %s", d.Kind, d.Commit.ID)
	case d.Kind == Newer:
		return fmt.Sprintf("%s %s at penalty %d", Newer, d.Files, d.MinPenalty)
	}
	// A merge or a rebase can bring the same work in another commit, which is no new question.
	return fmt.Sprintf("%s %s at penalty %d", Elsewhere, d.Files, d.MinPenalty)
}

// String describes the doubt to the staff.
func (d Doubt) String() string {
	date := format.Time(d.Date)
	switch d.Kind {
	case Backdated:
		if d.Day > 0 {
			return fmt.Sprintf("%s may be later than it looks, because it is based on a commit dated %s", d.Commit, date)
		}
		return fmt.Sprintf("%s looks on time, but it is based on a commit dated %s", d.Commit, date)
	case Future:
		return fmt.Sprintf("%s has a wrong date, because it already existed on %s", d.Commit, date)
	case Redated:
		return fmt.Sprintf("%s contains work with the author date %s, so it may have been rebased", d.Commit, date)
	case Merged:
		return fmt.Sprintf("%s is late, but it merges work from %s", d.Commit, date)
	case Reset:
		return d.describeReset()
	case Appeared:
		if d.Day > 0 || d.MinPenalty > 0 {
			return fmt.Sprintf("%s may be later than it looks, because it was missing when the class was graded on %s",
				d.Commit, date)
		}
		return fmt.Sprintf("%s looks on time, but its work was missing when the class was graded on %s", d.Commit, date)
	case Unreached:
		return fmt.Sprintf("%s was first fetched on %s, and only this repository's fetches are missing before that", d.Commit, date)
	case Elsewhere:
		commit := d.Commit.String()
		if d.Detail != "" {
			commit += fmt.Sprintf(" on the branch '%s'", d.Detail)
		}
		if d.Day > 0 {
			return fmt.Sprintf("%s has work from late day %d that may not have been on the graded branch that day", commit, d.Day)
		}
		return fmt.Sprintf("%s has on-time work that may not have been on the graded branch at the deadline", commit)
	case WrongBranch:
		return fmt.Sprintf("%s has work for this assignment, but is on the unmerged branch '%s'", d.Commit, d.Detail)
	case Newer:
		return fmt.Sprintf("%s has work that the forced commit lacks", d.Commit)
	case Erased:
		return fmt.Sprintf("%s has work that was replaced with a stub after the deadline", d.Commit)
	case Rewritten:
		if d.Instead != nil {
			return fmt.Sprintf("the graded branch was rewritten, and %s may have been its newest commit on %s", d.Commit, date)
		}
		return fmt.Sprintf("%s earned %g %s, but is no longer on the graded branch",
			d.Commit, d.Points, format.Plural(d.Points, "point"))
	case Moved:
		return fmt.Sprintf("the repository's %s changed by %s, so the earlier fetches may not apply", d.Detail, date)
	case Unfetched:
		if !d.OthersAt.IsZero() {
			return fmt.Sprintf("the last successful fetch was on %s, but other repositories were fetched on %s",
				date, format.Time(d.OthersAt))
		}
		return fmt.Sprintf("the last successful fetch was on %s", date)
	case Unmerged:
		return fmt.Sprintf("%s has commits that were fetched but not merged, so they weren't graded", d.Detail)
	case Shallow:
		return fmt.Sprintf("%s is late, but the clone has only the newest commits", d.Commit)
	case Unsearched:
		if d.Commit.ID == "" {
			return fmt.Sprintf("the history can't be searched (%s)", d.Detail)
		}
		return fmt.Sprintf("the history of %s can't be searched (%s)", d.Commit, d.Detail)
	case Extension:
		return fmt.Sprintf("the extension in %s matches several students", d.Detail)
	}
	return fmt.Sprintf("%s is in doubt (%s)", d.Commit, d.Kind) // a newer grader wrote the report
}

func (d Doubt) describeReset() string {
	if d.Detail == "" {
		return fmt.Sprintf("%s only restores stubs, which a course update can do, so it may not be late work", d.Commit)
	}
	return fmt.Sprintf("%s replaced %s with its stub, which wasn't counted as late work because "+
		"a course update can do that", d.Commit, d.Detail)
}

// IsUnfetchedSinceDeadline reports whether on-time work may be missing. Unlike late work, it could also lower the grade.
func (d Doubt) IsUnfetchedSinceDeadline() bool {
	return d.Kind == Unfetched && d.Day == 0 && d.OthersAt.IsZero()
}

// IsAboutClone reports whether the staff's clone is incomplete, so that updating it removes the doubt.
func (d Doubt) IsAboutClone() bool { return d.Kind == Shallow || d.Kind == Unmerged }
