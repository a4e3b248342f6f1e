package term

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// There is no running balance of free days. A ledger starts with the term's budget, and subtracts what the reports on the
// earlier deadlines show, in the order of course.yaml. So the order in which they were graded doesn't matter. Whatever a
// report leaves open counts as anything from 0 to the deadline's limit.

// A ledger holds the days that students have used at some deadlines.
type ledger struct {
	budget    int
	accounts  []people.Person // each student in the reports so far, with the identifiers from all of them
	reportsOf [][]*dayReport  // the reports that list each account
	deadlines [][]usage       // for each deadline, one for each required part
}

// A days is a number of days, with the reason if it isn't exact.
type days struct {
	marks.Span
	why string
}

// A usage holds the days that the reports on one part have charged.
type usage struct {
	accounts map[int]days
	others   days   // of a student who is in none of these reports
	name     string // of one of the reports
}

// balances returns some students' free days in a report on a lab's parts.
func (v view) balances(lab *marks.Lab, students []people.Person) []marks.Balance {
	course := v.shelf.course
	l := &ledger{budget: course.Settings.Budget()}
	labs := course.Settings.Graded(course.Labs, nil)
	var own *settings.Assignment
	for _, a := range course.Settings.Schedule(labs...) {
		if a.Lab == lab.Dir && covers(lab, a.Parts) {
			own = &a
			break
		}
		l.add(v, a, labs, nil)
	}
	all := l.balances(students)
	if own != nil && l.add(v, *own, labs, lab) {
		for i, used := range l.usedAt(len(l.deadlines)-1, students, l.link(students)) {
			all[i].Shared = used.Span
		}
	}
	return all
}

// covers reports whether a lab has any of some parts, apart from marked parts that follow others.
func covers(lab *marks.Lab, parts []string) bool {
	return slices.ContainsFunc(lab.Leading(), func(p marks.Part) bool { return slices.Contains(parts, p.Name) })
}

// add moves the ledger past a deadline, leaving out the parts of except, which may be nil. It reports whether any days
// can be used there.
func (l *ledger) add(v view, a settings.Assignment, labs []marks.Lab, except *marks.Lab) bool {
	whole, _ := marks.FindLab(labs, a.Lab) // the schedule is about these labs
	due, err := whole.Only(a.Parts)
	if err != nil || due.Late.FreeLimit == 0 {
		return false
	}
	var all []usage
	used := make(map[*dayReport]map[int]days)
	for _, part := range due.Leading() {
		if part.Bonus && due.Tested().Points() > 0 || except != nil && covers(except, []string{part.Name}) {
			continue
		}
		reports := v.on(a, part.Name)
		for _, r := range reports {
			if used[r] == nil {
				used[r] = l.read(v, r, due.Late.FreeLimit)
			}
		}
		all = append(all, usageOf(a, reports, used, due.Late.FreeLimit))
	}
	if all != nil {
		l.deadlines = append(l.deadlines, all)
	}
	return all != nil
}

// usageOf combines the reports on a part. Those that were moved aside must come last.
func usageOf(a settings.Assignment, reports []*dayReport, used map[*dayReport]map[int]days, limit int) usage {
	u := usage{accounts: make(map[int]days)}
	if reports == nil {
		u.others = days{marks.Span{Most: limit}, fmt.Sprintf("there is no report on %s (%s)", a.Lab, strings.Join(a.Parts, ", "))}
	}
	for i, r := range reports {
		if i == 0 {
			u.name, u.others = r.name(), r.ofOthers(limit)
		}
		for account, d := range used[r] {
			switch was, isListed := u.accounts[account]; {
			case !isListed:
				u.accounts[account] = d
			case !r.WasMovedAside() && was.Span != d.Span:
				why := cmp.Or(was.why, d.why, fmt.Sprintf("the reports %s and %s disagree", u.name, r.name()))
				u.accounts[account] = days{was.Or(d.Span), why}
			}
		}
	}
	return u
}

// read adds a report's students to the accounts, and returns the days that each account has used there.
func (l *ledger) read(v view, r *dayReport, limit int) map[int]days {
	students := r.record.Students
	identities := record.Identities(students)
	available := record.Available(students, l.balances(identities), limit)
	// A report that was graded with -deadline may cover several deadlines, but is charged at the first.
	isCharged := slices.ContainsFunc(l.reportsOf, func(all []*dayReport) bool { return slices.Contains(all, r) })
	used := make(map[int]days)
	for i, account := range l.link(identities) {
		if account < 0 {
			account = len(l.accounts)
			l.accounts, l.reportsOf = append(l.accounts, people.Person{}), append(l.reportsOf, nil)
		}
		l.accounts[account] = identities[i].AcrossAssignments().Merge(l.accounts[account])
		l.reportsOf[account] = append(l.reportsOf[account], r)
		if used[account] = (days{}); !isCharged {
			used[account] = v.usedIn(r, students[i], available[students[i].Submission].Before, limit)
		}
	}
	return used
}

// link returns each student's account, or -1 unless it is certain.
func (l *ledger) link(students []people.Person) (accounts []int) {
	var all []people.Person
	for _, p := range students {
		all = append(all, p.AcrossAssignments())
	}
	for _, link := range people.Carry(l.accounts, all) {
		if link.Likeness != people.Same {
			link.Old = -1
		}
		accounts = append(accounts, link.Old)
	}
	return accounts
}

// balances returns the days that some students have left.
func (l *ledger) balances(students []people.Person) []marks.Balance {
	all := slices.Repeat([]marks.Balance{{Before: marks.Exactly(l.budget)}}, len(students))
	accounts := l.link(students)
	for deadline := range l.deadlines {
		for i, used := range l.usedAt(deadline, students, accounts) {
			b := &all[i]
			if b.Before = b.Before.Minus(used.Span); b.Before.IsExact() {
				b.Why = ""
			} else {
				b.Why = cmp.Or(b.Why, used.why)
			}
		}
	}
	return all
}

// usedAt returns the days that a class's students, who have some accounts, have used at the deadline with an index. A deadline is charged once,
// even if its parts are in several reports.
func (l *ledger) usedAt(deadline int, students []people.Person, accounts []int) []days {
	all := make([]days, len(accounts))
	for _, u := range l.deadlines[deadline] {
		leavers := u.leavers(accounts)
		for i, account := range accounts {
			d, isListed := u.accounts[account]
			if !isListed {
				d = l.ifUnlisted(u, students[i], account, leavers)
			}
			if all[i].Span = all[i].Max(d.Span); all[i].IsExact() {
				all[i].why = ""
			} else {
				all[i].why = cmp.Or(all[i].why, d.why)
			}
		}
	}
	return all
}

// leavers returns the accounts that may have used days for the part, but aren't in a class. Those with the most come first.
func (u usage) leavers(class []int) (found []int) {
	isInClass := make(map[int]bool)
	for _, account := range class {
		isInClass[account] = true
	}
	for account, d := range u.accounts {
		if d.Most > 0 && !isInClass[account] {
			found = append(found, account)
		}
	}
	slices.SortFunc(found, func(a, b int) int { return u.accounts[b].Most - u.accounts[a].Most })
	return found
}

// ifUnlisted returns the days of a student who is in no report on a part. The student may be any of the leavers under
// another name, unless some report lists both, or their identifiers differ. A fresh budget would reward a change of name.
func (l *ledger) ifUnlisted(u usage, student people.Person, account int, leavers []int) days {
	if account >= 0 {
		student = student.Merge(l.accounts[account])
	}
	for _, other := range leavers {
		if areDifferent(student.AcrossAssignments(), l.accounts[other]) {
			continue
		}
		listsOther := func(r *dayReport) bool { return slices.Contains(l.reportsOf[other], r) }
		if u.others.IsExact() && (account < 0 || !slices.ContainsFunc(l.reportsOf[account], listsOther)) {
			why := fmt.Sprintf("the student isn't in the report %s, unless it lists them under another name", u.name)
			return days{marks.Span{Most: u.accounts[other].Most}, why}
		}
	}
	return u.others
}

// areDifferent reports whether an identifier of the same kind differs, and none agrees. Logins and addresses can change,
// so they don't tell two students with the same name apart.
func areDifferent(a, b people.Person) bool {
	return !a.Shares(b) && (a.Contradicts(b) || a.Differs(b) && people.Compare(a, b) == people.Different)
}
