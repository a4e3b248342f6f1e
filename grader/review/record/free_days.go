package record

import (
	"cmp"
	"fmt"

	"distlabs/grader/marks"
)

// FreeDays holds a student's free late days in one report. The reports on later deadlines read it instead of the grades.
// It is never modified.
type FreeDays struct {
	// Balance is what the other reports showed when a command last looked. Only this report's holds and pages use it, so
	// it is no running total.
	marks.Balance

	Used    int        `json:"used"`
	Allowed int        `json:"allowed"` // the days that the grading let the submission use
	Fits    marks.Span `json:"fits"`    // see [choose.FreeDaysFor]

	IsHeld  bool `json:"held,omitempty"`  // a question about something else could change Used, or it is unknown
	IsEarly bool `json:"early,omitempty"` // the student could still submit better work after the grading

	IsByHand bool `json:"by_hand,omitempty"` // the staff entered the grade on the platform

	// Accepted identifies the uncertain balance for which the staff have accepted Allowed, or is "".
	Accepted string `json:"accepted,omitempty"`

	// Partner holds the days that a partner had at this deadline, if forget has erased that partner.
	Partner *marks.Span `json:"partner,omitempty"`
}

// A Fit says whether a grade is right for the free days that its authors have.
type Fit int

// The values of a Fit.
const (
	Fitting Fit = iota
	Unknown     // it is right for only some of the possible numbers
	Changed     // it is right for none of them, so it must be graded again
)

// FitTo compares the grade with the days that are available to its submission.
func (d *FreeDays) FitTo(available marks.Span) Fit {
	switch {
	case d.Fits.Covers(available), d.Accepted == d.acceptance(available):
		return Fitting
	case d.Fits.Meets(available):
		return Unknown
	}
	return Changed
}

func (d *FreeDays) acceptance(available marks.Span) string {
	return fmt.Sprint(d.Allowed, " of ", available)
}

// Available returns the days that each submission can use, by its key: the fewest that any of its authors has, and at most
// limit. balances has an element for each student.
func Available(students []*Student, balances []marks.Balance, limit int) map[string]marks.Balance {
	all := make(map[string]marks.Balance)
	for i, s := range students {
		if s.Submission == "" {
			continue
		}
		b, hasPartner := all[s.Submission]
		if !hasPartner {
			b.Before = marks.Exactly(limit)
		}
		b.Before = b.Before.Min(balances[i].Before)
		if balances[i].Before.Least < limit {
			b.Why = cmp.Or(b.Why, balances[i].Why)
		}
		if d := s.FreeDays; d != nil && d.Partner != nil {
			if b.Before = b.Before.Min(*d.Partner); !d.Partner.IsExact() {
				b.Why = cmp.Or(b.Why, "a former partner's days weren't known")
			}
		}
		all[s.Submission] = b
	}
	return all
}

// Balances returns each student's balance, or nil if the course has no free days. It is zero for a student whom a roster
// has only just added.
func (r *Record) Balances() (all []marks.Balance) {
	for i, s := range r.Students {
		if s.FreeDays == nil {
			continue
		}
		if all == nil {
			all = make([]marks.Balance, len(r.Students))
		}
		all[i] = s.FreeDays.Balance
	}
	return all
}

// SetBalances replaces each student's balance. all is nil if the course has no free days.
func (r *Record) SetBalances(all []marks.Balance) {
	for i, s := range r.Students {
		was := cmp.Or(s.FreeDays, new(FreeDays))
		if s.FreeDays = nil; all != nil {
			s.FreeDays = new(*was)
			s.FreeDays.Balance = all[i]
		}
	}
}

// carryFreeDays keeps the staff's answers and the days of erased partners from an earlier record.
func (r *Record) carryFreeDays(earlier *Record) {
	for _, was := range earlier.Students {
		if was.FreeDays != nil && (was.FreeDays.Accepted != "" || was.FreeDays.Partner != nil) {
			if s := r.ByKey(was.Key); s != nil && s.Submission == was.Submission {
				s.FreeDays = was.FreeDays
			}
		}
	}
}

// AcceptFreeDays lets a submission keep the days that it was graded with, for as long as the same days may be available.
func (r *Record) AcceptFreeDays(submission string, available marks.Span) {
	for _, s := range r.Students {
		if s.Submission == submission && s.FreeDays != nil {
			s.FreeDays = new(*s.FreeDays)
			s.FreeDays.Accepted = s.FreeDays.acceptance(available)
		}
	}
}

// leaveDaysToPartners lets the submission of a student who is about to be erased keep its limit of free days.
func (r *Record) leaveDaysToPartners(erased *Student) {
	if erased.FreeDays == nil || erased.Submission == "" {
		return
	}
	days := erased.FreeDays.Before
	if earlier := erased.FreeDays.Partner; earlier != nil {
		days = days.Min(*earlier)
	}
	for _, s := range r.Students {
		if s != erased && s.Submission == erased.Submission && s.FreeDays != nil {
			s.FreeDays = new(*s.FreeDays)
			s.FreeDays.Partner = new(days.Min(*cmp.Or(s.FreeDays.Partner, &days)))
		}
	}
}
