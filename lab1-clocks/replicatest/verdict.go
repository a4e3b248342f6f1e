package replicatest

import "slices"

// A verdict tells which writes a server can't have, given a view. Its slices have an element for each write.
type verdict struct {
	view     view
	writes   []*write
	isShown  []bool
	isAbsent []bool // its key has been read, but its value wasn't there
	lacks    []fact // the fact that rules the write out, or the zero fact
}

// judge finds the largest set of writes that fits a view. If two sets fit, so does their union. It is therefore enough
// to begin with all writes, and to remove those that are contradicted until none is left.
func (h *history) judge(v view) *verdict {
	n := len(h.writes)
	d := &verdict{
		view:     v,
		writes:   h.writes,
		isShown:  make([]bool, n),
		isAbsent: make([]bool, n),
		lacks:    make([]fact, n),
	}
	for key := range v {
		for _, w := range h.puts[key] {
			d.isShown[w.id] = v.shows(w)
			d.isAbsent[w.id] = !d.isShown[w.id]
		}
	}
	isStable := false
	try := func(w *write) {
		if d.isLacking(w) {
			return
		}
		if i := slices.IndexFunc(w.implies, d.denies); i >= 0 {
			d.lacks[w.id], isStable = w.implies[i], false
		} else if w.isRefused || d.isAbsent[w.id] && !d.mayBeReplaced(w) {
			d.lacks[w.id], isStable = fact{write: w}, false
		}
	}
	for !isStable {
		isStable = true
		for _, w := range h.writes { // a missing cause rules out later writes
			try(w)
		}
		for _, w := range slices.Backward(h.writes) { // a missing replacement rules out earlier ones
			try(w)
		}
	}
	return d
}

func (d *verdict) isLacking(w *write) bool { return d.lacks[w.id].write != nil }

func (d *verdict) mayBeReplaced(w *write) bool {
	return slices.ContainsFunc(w.replacedBy, func(by *write) bool { return !d.isLacking(by) })
}

func (d *verdict) denies(f fact) bool {
	return d.isLacking(f.write) || f.isGone && (d.isShown[f.id] || !d.mayBeReplaced(f.write))
}

// contradiction returns a certain fact that the view itself contradicts: a value is there although it must be gone, or
// absent although nothing can have replaced it. k includes all that it implies, so no other case is needed. If the value
// is certain to have been replaced, the real contradiction lies among the causes of its replacement.
func (d *verdict) contradiction(k knowledge) (fact, bool) {
	for _, w := range slices.Backward(d.writes) {
		if f := (fact{w, true}); d.isShown[w.id] && k.has(f) {
			return f, true
		}
	}
	isCertain := func(w *write) bool { return k.has(fact{write: w}) }
	for _, w := range slices.Backward(d.writes) {
		if d.isAbsent[w.id] && !d.mayBeReplaced(w) && isCertain(w) && !slices.ContainsFunc(w.replacedBy, isCertain) {
			return fact{write: w}, true
		}
	}
	return fact{}, false
}
