package marks

import "slices"

// A Disclosure defines what a student may see of a hidden test that failed. No value reveals source lines or paths of
// the hidden suite.
type Disclosure string

const (
	// TellRule shows the rule and its explanation. For other failures, such as a
	// compiler error, a data race or a panic, it also shows the message.
	TellRule Disclosure = "rule"
	// TellAll also shows what happened at which time and on which nodes, the seed and
	// the trace.
	TellAll Disclosure = "all"
	// TellLater shows nothing before the deadline, not even whether the test failed.
	// After the deadline it is the same as TellAll.
	TellLater Disclosure = "later"
)

// Told returns the disclosure that applies to a test: the test's own, or else the lab's, or else TellRule.
func (l *Lab) Told(t Test) Disclosure {
	switch {
	case t.Tells != "":
		return t.Tells
	case l.Tells != "":
		return l.Tells
	}
	return TellRule
}

// Undisclosed returns how many tests the student may see only after the deadline, and their points.
func (g *Grade) Undisclosed() (tests, points int) {
	for _, part := range g.Parts {
		weight := 0
		for _, t := range part.Tests {
			if t.Undisclosed {
				tests++
				weight += t.Max
			}
		}
		points += part.AtStake(weight)
	}
	return tests, points
}

// HideLaterResults removes the results that students may see only after the deadline, and adds up the remaining tests.
// It also hides each part that needs such a result, according to parts, which may be nil.
func (g *Grade) HideLaterResults(parts []Part) {
	isHidden := make(map[string]bool) // by part
	for i, part := range g.Parts {
		needsHidden := i < len(parts) && slices.ContainsFunc(parts[i].Needs, func(need string) bool { return isHidden[need] })
		for j, t := range part.Tests {
			if needsHidden || t.Tells == TellLater {
				isHidden[part.Name] = true
				part.Tests[j] = TestScore{
					Test:        t.Test,
					Max:         t.Max,
					Policy:      t.Policy,
					Tells:       TellLater,
					Undisclosed: true,
					Verdict:     Skipped,
					Remark:      "you will see the result after the deadline",
				}
			}
		}
	}
	g.AddUp()
}
