package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// A cost is a number of the course's points, in hundredths. In a scaled part, one test rarely costs a whole number.
type cost int

const onePoint cost = 100

// String returns the number without trailing zeros.
func (c cost) String() string { return strconv.FormatFloat(float64(c)/float64(onePoint), 'f', -1, 64) }

// lostWeight returns the weight that a test has not earned. Withheld points and undisclosed results are not lost.
func lostWeight(t marks.TestScore) int {
	if t.Held {
		return 0
	}
	return max(0, t.Max-t.Points-t.Withheld)
}

// heldPoints returns the points of a part that depend on results which are shown after the deadline.
func heldPoints(part marks.PartScore) int {
	weight := 0
	for _, t := range part.Tests {
		if t.Held {
			weight += t.Max
		}
	}
	return min(part.AtStake(weight), part.Max-part.Points-part.RaceCost-part.Withheld)
}

// costsOf returns what each test has cost a part. It divides the points that the part has lost among its tests by their
// lost weights, so the costs add up exactly, although the part is rounded once.
func costsOf(part marks.PartScore) map[string]cost {
	lost := onePoint * cost(part.Max-part.Points-part.RaceCost-part.Withheld-heldPoints(part))
	weights := 0
	for _, t := range part.Tests {
		weights += lostWeight(t)
	}
	costs := make(map[string]cost)
	for _, t := range part.Tests {
		if weight := lostWeight(t); weight > 0 {
			costs[t.Test] = (lost*cost(weight) + cost(weights/2)) / cost(weights)
			lost -= costs[t.Test]
			weights -= weight
		}
	}
	return costs
}

// A loss is one reason for missing points.
type loss struct {
	Reason string // a rule, or a phrase
	IsRule bool
	Why    string // the explanation of the rule
	Bonus  bool   // the points are bonus points
	Cost   cost
	Tests  []string
}

// Points returns the cost with its unit.
func (l loss) Points() string {
	unit := "point"
	if l.Bonus {
		unit = "bonus point"
	}
	if l.Cost != onePoint {
		unit += "s"
	}
	return fmt.Sprintf("%s %s", l.Cost, unit)
}

// losses holds each reason once.
type losses []loss

// add adds a loss to the one with the same reason, or appends it.
func (all *losses) add(l loss) {
	i := slices.IndexFunc(*all, func(old loss) bool { return old.Reason == l.Reason && old.Bonus == l.Bonus })
	if i < 0 {
		*all = append(*all, l)
		return
	}
	(*all)[i].Cost += l.Cost
	(*all)[i].Tests = append((*all)[i].Tests, l.Tests...)
}

// addPoints adds a reason that costs whole points, unless it costs none.
func (all *losses) addPoints(l loss, points int) {
	if points > 0 {
		l.Cost = onePoint * cost(points)
		all.add(l)
	}
}

// failuresOf groups the tests that have lost points by their reasons, the most costly first. Each test is in one group.
// It leaves out the bonus parts that the student has not tried.
func failuresOf(g *marks.Grade) losses {
	var all losses
	for _, part := range g.Parts {
		if part.Bonus && !g.Tried(part) && g.Max > 0 {
			continue
		}
		costs := costsOf(part)
		for _, t := range part.Tests {
			if c, lost := costs[t.Test]; lost {
				l := reasonOf(g, part, t)
				l.Bonus = part.Bonus
				l.Cost = c
				l.Tests = []string{t.Test}
				all.add(l)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b loss) int { return cmp.Compare(b.Cost, a.Cost) })
	return all
}

// reasonOf returns why a test has lost points. If it has violated several rules, the first one counts.
func reasonOf(g *marks.Grade, part marks.PartScore, t marks.TestScore) loss {
	switch {
	case t.ByHand != nil:
		return loss{Reason: "decided by hand"}
	case g.Trouble != nil:
		return loss{Reason: "the submission was not run"}
	case g.Unwritten(part):
		return loss{Reason: "part " + part.Name + " is not written"}
	}
	for _, e := range t.Evidence {
		costsApart := e.Cause == marks.CauseRace && part.RacePercent > 0
		if !e.Cause.Ours() && !costsApart {
			return loss{Reason: e.Rule, IsRule: true, Why: e.Why}
		}
	}
	if t.Runs == 0 {
		return loss{Reason: "not run"}
	}
	return loss{Reason: "not all runs have passed"}
}

// lossesOf returns all reasons for missing points. The losses that are not bonus points add up to g.Max - g.Regular().
func lossesOf(g *marks.Grade) losses {
	all := failuresOf(g)
	deducted := -g.Regular() // from the points of the required parts
	for _, part := range g.Parts {
		all.addPoints(racesOf(part), part.RaceCost)
		all.addPoints(loss{Reason: "withheld until a person has decided", Bonus: part.Bonus}, part.Withheld)
		all.addPoints(loss{Reason: "shown after the deadline", Bonus: part.Bonus}, heldPoints(part))
		if !part.Bonus {
			deducted += part.Points
		}
	}
	if g.Corrected != nil {
		points := min(deducted, g.Corrected.Points)
		all.addPoints(loss{Reason: "the correction of the files"}, points)
		deducted -= points
	}
	if g.Lateness != nil {
		points := min(deducted, g.Lateness.Points)
		all.addPoints(loss{Reason: "late submission"}, points)
		deducted -= points
	}
	all.addPoints(loss{Reason: "other deductions"}, deducted)

	var required, bonus losses
	for _, l := range all {
		if l.Bonus {
			bonus = append(bonus, l)
		} else {
			required = append(required, l)
		}
	}
	return append(required, bonus...)
}

// racesOf returns the data races of a part as a reason, without their cost.
func racesOf(part marks.PartScore) loss {
	l := loss{Reason: "data races", Bonus: part.Bonus}
	for _, t := range part.Tests {
		if t.ByHand != nil || t.RaceCost == 0 {
			continue
		}
		l.Tests = append(l.Tests, t.Test)
		if i := slices.IndexFunc(t.Evidence, func(e marks.Evidence) bool { return e.Cause == marks.CauseRace }); i >= 0 {
			l.Reason = t.Evidence[i].Rule
			l.IsRule = true
			l.Why = t.Evidence[i].Why
		}
	}
	return l
}

// lossLines returns a line for each reason for missing points.
func lossLines(g *marks.Grade) (lines []string) {
	for _, l := range lossesOf(g) {
		line := l.Points() + ": " + say.Plain(l.Reason)
		if n := len(l.Tests); n > 0 {
			line += fmt.Sprintf(" (%d %s)", n, say.Plural(n, "test"))
		}
		lines = append(lines, line)
	}
	return lines
}

// calculationOf explains the points of the scaled parts in a few sentences. It returns nil if there are no such parts.
func calculationOf(g *marks.Grade) (sentences []string) {
	for _, part := range g.Parts {
		if part.Scaled() {
			sentences = append(sentences, part.Scaling())
		}
	}
	if sentences == nil {
		return nil
	}
	const rule = "Each test has a weight. A part earns its points in proportion to the weights of the tests that pass. " +
		"The points that it loses are divided among the other tests by their weights."
	return append([]string{rule}, sentences...)
}

// pointsOf returns the points of a test for a list of tests. In a scaled part, it returns what the test has cost, or
// "".
func pointsOf(part marks.PartScore, t marks.TestScore) string {
	if !part.Scaled() {
		return fmt.Sprintf("%d/%d", t.Points, t.Max)
	}
	if c := costsOf(part)[t.Test]; c > 0 {
		return "−" + c.String()
	}
	return ""
}

// decisionOn describes a person's decision about a test. In a scaled part, it gives shares instead of weights.
func decisionOn(part marks.PartScore, t marks.TestScore) string {
	if !part.Scaled() || t.LeftOut() {
		return t.ByHand.Says(t.Points, t.Max)
	}
	return fmt.Sprintf("decided by hand: the test earns %d %% of its points instead of %d %%: %s",
		share(t.Points, t.Max), share(t.ByHand.Was, t.Max), say.Plain(t.ByHand.Reason))
}

// findingsIn is like findings, but names no weights.
func findingsIn(part marks.PartScore, t marks.TestScore) (lines []string) {
	if t.ByHand != nil {
		lines = append(lines, decisionOn(part, t))
		t.ByHand = nil
	}
	return append(lines, findings(t)...)
}

// indented returns lines as one text, each after a prefix.
func indented(prefix string, lines []string) string { return prefix + strings.Join(lines, "\n"+prefix) }
