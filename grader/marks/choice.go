package marks

import (
	"time"

	"distlabs/grader/internal/commits"
)

// A Choice records which of a repository's commits counts, and which others were considered.
type Choice struct {
	Rule commits.Rule `json:"rule"`

	// Candidates lists the commits that could count, earliest first. No two have the same files.
	Candidates []Candidate `json:"candidates"`

	// Counted is the index of the candidate that the grade describes.
	// Invariant: 0 <= Counted < len(Candidates).
	Counted int `json:"counted"`

	// Head is the hash of the graded branch's newest commit. It is set only if the best score counts.
	Head string `json:"head,omitempty"`

	// ClosesAt is the student's closing time, if there is one.
	ClosesAt time.Time `json:"closes_at,omitzero"`

	// Newer is the newest work that the rule ignores, if there is any.
	Newer commits.Ref `json:"newer,omitzero"`

	// Doubts lists the doubts about work that is in none of the candidates. Only staff may see it.
	Doubts []commits.Doubt `json:"doubts,omitempty"`

	// Seen is nil until the repository has been graded after its deadline. Only staff may see it.
	Seen *commits.Sighting `json:"seen,omitempty"`
}

// A Candidate is a commit that could count.
type Candidate struct {
	Commit  commits.Ref `json:"commit,omitzero"`   // zero if the rule found no commit
	Files   string      `json:"files,omitempty"`   // the digest of the graded files; "" if they can't be read
	Penalty int         `json:"penalty,omitempty"` // the late penalty, in points

	// Doubts lists the doubts about when the work was done. Only staff may see it.
	Doubts []commits.Doubt `json:"doubts,omitempty"`

	// Scores holds the commit's scores, without its failures. It is nil if the commit was skipped.
	Scores *Grade `json:"scores,omitempty"`
}
