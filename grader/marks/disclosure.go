package marks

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
