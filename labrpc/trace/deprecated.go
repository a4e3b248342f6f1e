package trace

// Deprecated: Use [RuleError].
//
//go:fix inline
type Breach = RuleError

// CallsOf returns the calls whose requests are among the events, in the order of sending.
//
// Deprecated: Use [Record.Calls].
func CallsOf(events []*Event) []*Call { return callsOf(events) }

// IsLiveness reports whether the last rule of this name that was passed to [Explained] is a liveness rule.
//
// Deprecated: Use [RuleError.Kind]. Two labs may have different rules of the same name.
func IsLiveness(rule string) bool { return declared.guess(rule).Kind == Liveness }

// IsAsync reports whether a rule of this name was passed to [Explained], and all such rules set [Rule.Async].
//
// Deprecated: Use [RuleError.Async]. Two labs may have different rules of the same name.
func IsAsync(rule string) bool { return declared.guess(rule).Async }
