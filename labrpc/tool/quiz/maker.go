package quiz

import (
	"context"
	"math/rand/v2"
	"slices"

	"distlabs/labrpc/tool/why"
)

// A Maker prepares questions about a program. Call Check first.
type Maker struct {
	Engine   *why.Engine // its field Results must be set
	Subjects Subjects
	Rand     *rand.Rand
	Part     string // limits the questions to violations in this part's tests; "" means all parts

	whole why.Whole
	names map[int]string // the names of the statements; see namesOf

	// Only Prepare uses these fields:
	cases []*experiment   // the experiments that a question can be about
	asked [][]*experiment // the options of each question; the first one was right
	loose bool            // see spares
}

// Check runs the tests with the whole program, except those that are known to pass.
func (m *Maker) Check(ctx context.Context) (_ why.Whole, err error) {
	m.names = namesOf(m.Engine.Program)
	m.whole, err = m.Engine.Check(ctx)
	return m.whole, err
}

type outcome struct {
	*experiment
	err error
}

const (
	options = 4  // of a question
	enough  = 10 // times as many cases as questions are necessary, unless there are no more
	apart   = 5  // a statement is an option of at most one of so many questions
)

// Prepare sends questions until there are no more, and then closes the channel. It selects the next question
// while the student thinks about the last one.
func (m *Maker) Prepare(ctx context.Context, questions chan<- Question) error {
	defer close(questions)
	ctx, cancel := context.WithCancel(ctx)
	results := make(chan outcome)
	go m.experiment(ctx, m.order(), results)
	defer func() {
		cancel()
		for range results { // until all processes have ended
		}
	}()
	for more := results; ; {
		var next Question
		var out chan<- Question
		group := m.group(more == nil)
		if group != nil {
			next, out = m.question(group), questions
		} else if more == nil {
			return ctx.Err()
		}
		select {
		case out <- next:
			m.asked = append(m.asked, group)
		case r, ok := <-more: // with more cases, there may be a better question
			switch {
			case !ok:
				more = nil
			case r.err != nil:
				return r.err
			case !slices.ContainsFunc(m.cases, func(c *experiment) bool { return c.number == r.number }):
				m.cases = append(m.cases, r.experiment)
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// group returns the options of the next question, or nil if there are too few cases. The first one is right.
//
// Each of them could be the right one, and the right one is drawn at random. So a student who sees only the options
// cannot guess better than by chance.
func (m *Maker) group(last bool) []*experiment {
	if len(m.cases) < enough*(len(m.asked)+1) && !last {
		return nil
	}
	m.loose = false
	best := m.best()
	if best == nil && last {
		m.loose = true
		best = m.best()
	}
	m.Rand.Shuffle(len(best), func(i, j int) { best[i], best[j] = best[j], best[i] })
	slices.SortStableFunc(best, func(a, b *experiment) int { return btoi(m.known(a)) - btoi(m.known(b)) })
	if best != nil && m.known(best[0]) && !last {
		return nil // a later case may be new to the student
	}
	return best
}

// best returns the cases that are the best options of the next question.
func (m *Maker) best() []*experiment {
	subjects := make(map[string]int)
	for _, group := range m.asked {
		subjects[m.subject(group[0])]++
	}
	var best []*experiment
	// The criteria, in order: wrong answers are repeated first; the options are about one part; the parts take
	// turns; and the options are difficult.
	var least [4]int
	all := m.usable()
	for _, first := range all {
		group, near := m.around(first, all)
		mixed := slices.ContainsFunc(group, func(c *experiment) bool { return m.subject(c) != m.subject(first) })
		cost := [4]int{btoi(m.known(first)), btoi(mixed), subjects[m.subject(first)], -near}
		if len(group) == options && (best == nil || slices.Compare(cost[:], least[:]) < 0) {
			best, least = group, cost
		}
	}
	return best
}

// around returns a case with others that can be options of the same question, and how difficult it is to decide
// between them.
func (m *Maker) around(first *experiment, all []*experiment) (group []*experiment, near int) {
	distance := make(map[*experiment]int)
	for _, c := range all {
		distance[c] = -m.near(first, c)
	}
	others := slices.Clone(all)
	slices.SortStableFunc(others, func(a, b *experiment) int { return distance[a] - distance[b] })
	group = []*experiment{first}
	for _, c := range others {
		if len(group) < options && !slices.ContainsFunc(group, func(o *experiment) bool { return !m.differ(c, o) }) {
			group = append(group, c)
			near -= distance[c]
		}
	}
	return group, near
}

// usable returns the cases that can be options of the next question, in a random order.
func (m *Maker) usable() (all []*experiment) {
	lately := m.asked[max(0, len(m.asked)-apart+1):]
	for _, i := range m.Rand.Perm(len(m.cases)) {
		same := func(o *experiment) bool { return sameLine(o, m.cases[i]) }
		known := func(group []*experiment) bool {
			return same(group[0]) || sameReport(group[0].right, m.cases[i].right)
		}
		if !slices.ContainsFunc(m.asked, known) &&
			!slices.ContainsFunc(lately, func(group []*experiment) bool { return slices.ContainsFunc(group, same) }) {
			all = append(all, m.cases[i])
		}
	}
	return all
}

// known reports whether the student has answered the question about a case correctly.
func (m *Maker) known(c *experiment) bool { return m.Engine.Results.Right(m.names[c.number]) }

// differ reports whether two cases can be options of a question about either of them.
func (m *Maker) differ(a, b *experiment) bool {
	return !a.statement.Overlaps(b.statement) && m.spares(a, b) && m.spares(b, a)
}

// spares reports whether the violation of a case does not happen without the statement of another one. For a liveness
// rule, the test reports what is missing, so another report is enough. If m.loose is set, the other one may violate a
// safety rule in other tests.
func (m *Maker) spares(c, other *experiment) bool {
	f := c.right.Failure
	if report, ran := other.Reports[c.right.Test]; !ran && m.whole.Needs(c.right.Test, other.number) {
		return false
	} else if f.Liveness {
		at := slices.Index(report.Rules, f.Rule)
		return at < 0 || at == 0 && report.Form != f.Form
	}
	for test, report := range other.Reports {
		if slices.Contains(report.Rules, f.Rule) && (test == c.right.Test || !m.loose) {
			return false
		}
	}
	return true
}

// near returns how difficult it is to decide between two cases. The part counts most, because the name of a
// file often reveals it.
func (m *Maker) near(a, b *experiment) int {
	sameSubject := btoi(m.subject(a) == m.subject(b))
	needed := btoi(m.whole.Needs(a.right.Test, b.number)) + btoi(m.whole.Needs(b.right.Test, a.number))
	return 3*sameSubject + needed
}

func (m *Maker) partOf(a *why.Answer) string { return m.whole.Parts[m.whole.PartOf(a.Test)].Name }

func (m *Maker) subject(c *experiment) string { return m.Subjects.of(m.partOf(c.right)) }

func sameLine(a, b *experiment) bool {
	return a.statement.File == b.statement.File && a.statement.Line == b.statement.Line
}

// sameReport reports whether two questions would begin with the same words.
func sameReport(a, b *why.Answer) bool { return a.Test == b.Test && a.Failure.Text == b.Failure.Text }
