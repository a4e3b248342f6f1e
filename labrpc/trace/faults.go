package trace

import "slices"

// Faults returns those of [Crash], [Drop] and [Duplicate] that have happened in a run. Drop stands for every call that
// got no reply, unless a crash explains it.
func (t Trace) Faults() (faults []Kind) {
	isDown := make(map[int]bool)
	restart := make(map[int]int64) // the last one, by node
	isDuplicated := make(map[int64]bool)
	for i := range t.Events {
		e := &t.Events[i]
		fault := e.Kind
		switch e.Kind {
		case Crash:
			isDown[e.Node] = true
		case Duplicate:
			isDuplicated[e.Call] = true
		case Drop, Timeout:
			hasCrashed := isDown[e.From] || isDown[e.To] || e.Cause < max(restart[e.From], restart[e.To])
			if hasCrashed || isDuplicated[e.Call] { // the second reply to a call is always dropped
				continue
			}
			fault = Drop
		case Restart:
			isDown[e.Node], restart[e.Node] = false, e.ID
			continue
		default:
			continue
		}
		if !slices.Contains(faults, fault) {
			faults = append(faults, fault)
		}
	}
	slices.Sort(faults)
	return faults
}
