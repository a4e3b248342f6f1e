package trace

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// A RuleError is the violation of a rule. Checkers and tests return it.
type RuleError struct {
	Rule     string  // its name, such as "ElectionSafety"
	Text     string  // what happened, with the nodes and values involved
	Why      string  // the explanation of the rule; may be ""
	Nodes    []int   // the nodes involved
	Evidence []int64 // the events that show the violation

	// Form is the format of Text, and Values are its values. So violations can be compared without reading the text.
	Form   string
	Values []string

	Detail    []string      // further lines
	At        time.Duration // when it happened; 0 means now
	Late      bool          // something has not happened in time, although Rule may be a safety rule
	Undecided bool          // the checker could not decide, so this is not a failure of the student
}

// Seconds returns a time of a run as all messages show it: "0.045s".
func Seconds(d time.Duration) string { return fmt.Sprintf("%.3fs", d.Seconds()) }

func (e *RuleError) Error() string { return fmt.Sprintf("%s: %s", e.Rule, e.Text) }

// Show adds a line to the details, and its event to the evidence. The event may be nil. A line that
// the details contain already is not added again.
func (e *RuleError) Show(event *Event, format string, args ...any) {
	if line := fmt.Sprintf(format, args...); !slices.Contains(e.Detail, line) {
		e.Detail = append(e.Detail, line)
	}
	if event != nil {
		e.Cite(event.ID)
	}
}

// Because replaces the [Rule.Explanation] in Why by one for this cause of the violation, and returns e. The statement
// of the rule and its source stay. The explanation must not contain values of the test, because students see it even if
// the details of a hidden test are withheld.
func (e *RuleError) Because(explanation string) *RuleError {
	explained.Lock()
	defer explained.Unlock()
	rule, known := explained.byText[e.Why]
	if !known {
		rule.Statement = e.Why
	}
	rule.Explanation = explanation
	e.Why = rule.String()
	return e
}

// Cite adds events to the evidence. 0 stands for no event.
func (e *RuleError) Cite(events ...int64) {
	e.Evidence = append(e.Evidence, events...)
	slices.Sort(e.Evidence)
	e.Evidence = slices.Compact(e.Evidence)
	if len(e.Evidence) > 0 && e.Evidence[0] == 0 {
		e.Evidence = e.Evidence[1:]
	}
}

// A CheckerFunc is a [Checker]. It returns nil if there is no violation.
type CheckerFunc func(e *Event) *RuleError

func (f CheckerFunc) Observe(e *Event) error {
	if b := f(e); b != nil {
		return b
	}
	return nil
}

// Payloads of the events just before a violation, and of its evidence, are shown up to
// fullPayloadMax bytes, so that readers see all of their contents.
const (
	fullPayloadMax = 8 << 10
	fullEvents     = 1000
)

// A failure is the violation in a trace and what shows it.
type failure struct {
	at       int     // the index of the violation, or -1
	evidence []int64 // the IDs of events, sorted
}

// failureOf returns the failure in events[at]. The evidence has the given events and the
// cause of the violation. The event just before it is not included unless it is given,
// because it is the cause of every violation for which no other is known.
func failureOf(events []Event, at int, given []int64) failure {
	f := failure{at: at, evidence: append([]int64{}, given...)}
	if at >= 0 && events[at].Cause > 0 && events[at].Cause != events[at].ID-1 {
		f.evidence = append(f.evidence, events[at].Cause)
	}
	slices.Sort(f.evidence)
	f.evidence = slices.Compact(f.evidence)
	return f
}

func (f failure) shownBy(e *Event) bool {
	_, shows := slices.BinarySearch(f.evidence, e.ID)
	return shows
}

// payloadMax returns the largest size of the payload of events[i].
func (f failure) payloadMax(events []Event, i int) int {
	if f.shownBy(&events[i]) || i <= f.at && i > f.at-fullEvents {
		return fullPayloadMax
	}
	return DefaultPayloadMax
}

// violationIn returns the index of the first violation, or -1.
func violationIn(events []Event) int {
	return slices.IndexFunc(events, func(e Event) bool { return e.Kind == Violation })
}

// A Rule is a property that every correct program of a lab has. Failure messages,
// reports and the tables of the handouts are made from it.
//
// Every violation shows the explanation, so it must be true whatever the mistake is. Advice that fits only one
// mistake belongs where a checker has found this mistake: see [RuleError.Because].
type Rule struct {
	Name        string // the name of its constant, such as "ElectionSafety"
	Kind        RuleKind
	Statement   string // what must hold, in one sentence
	Explanation string // why it must hold; may be ""
	Source      string // the paper and its section, such as "Raft §5.4.1"; may be ""

	// Async means that the rule also holds in an asynchronous system, where a goroutine may stop for any time between two
	// critical sections. Only such rules count in a run after its first pause.
	Async bool
}

// A RuleKind says how a rule can be violated.
type RuleKind string

const (
	// Safety rules are violated by one event: something happened that must not.
	Safety RuleKind = "safety"
	// Liveness rules are violated by time: something has not happened although all
	// faults stopped long enough ago.
	Liveness RuleKind = "liveness"
)

// String returns the text that a failure shows below the violation.
func (r Rule) String() string {
	text := strings.TrimSpace(r.Statement + " " + r.Explanation)
	if r.Source == "" {
		return text
	}
	return fmt.Sprintf("%s (%s)", text, r.Source)
}

// Rules are those of a lab: the text that a failure shows, by the rule's name.
type Rules map[string]string

// Explained returns the texts of rules.
func Explained(rules ...Rule) Rules {
	texts := make(Rules, len(rules))
	explained.Lock()
	defer explained.Unlock()
	for _, r := range rules {
		texts[r.Name] = r.String()
		explained.byText[r.String()] = r
		if r.Kind == Liveness {
			explained.liveness[r.Name] = true
		}
		if was, ok := explained.async[r.Name]; !ok || was {
			explained.async[r.Name] = r.Async
		}
	}
	return texts
}

// explained has what else is known of the rules that [Explained] has returned. Rules have only their texts.
var explained = struct {
	sync.Mutex                 // protects the fields below
	byText     map[string]Rule // by [Rule.String], because two labs may have rules of the same name
	liveness   map[string]bool
	async      map[string]bool // [Rule.Async]; if two labs have rules of the same name, both must have it
}{byText: make(map[string]Rule), liveness: make(map[string]bool), async: make(map[string]bool)}

// IsLiveness reports whether a rule that [Explained] has returned is a liveness rule.
func IsLiveness(rule string) bool {
	explained.Lock()
	defer explained.Unlock()
	return explained.liveness[rule]
}

// IsAsync returns [Rule.Async] of a rule that [Explained] has returned.
func IsAsync(rule string) bool {
	explained.Lock()
	defer explained.Unlock()
	return explained.async[rule]
}

// Broken returns the violation of a rule. Values with a method Evidence, which returns the ID of an event, add this event
// to the evidence.
func (r Rules) Broken(rule, format string, args ...any) *RuleError {
	b := &RuleError{Rule: rule, Text: fmt.Sprintf(format, args...), Why: r[rule], Form: format}
	for _, arg := range args {
		b.Values = append(b.Values, fmt.Sprint(arg))
		if shows, ok := arg.(interface{ Evidence() int64 }); ok {
			b.Cite(shows.Evidence())
		}
	}
	return b
}

// BrokenAt is Broken with the event that shows the violation and its node.
func (r Rules) BrokenAt(rule string, e *Event, format string, args ...any) *RuleError {
	b := r.Broken(rule, format, args...)
	b.Nodes = []int{e.Node}
	b.Cite(e.ID)
	return b
}
