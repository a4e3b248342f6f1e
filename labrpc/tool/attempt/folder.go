package attempt

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// A folder is the student's code in one lab's folder, divided among the parts.
type folder struct {
	program, stubs, solution *outline

	hasStubs bool // false if the released stubs aren't at hand; stubs is then empty
	marked   []marked
	isMarked map[*declaration]bool
	typePart map[string]string // the earliest part that uses each type with marked methods

	// partOf holds the earliest part whose code uses each declaration, or "" if that can't be seen. It omits the
	// solution's declarations that nothing uses.
	partOf   map[*declaration]string
	followed map[string]string // the earliest part for which each reference has been followed
}

// A marked is a function that students must write.
type marked struct {
	name    string
	parts   []string     // the parts that change it, earliest first
	owner   string       // the part that any code in it belongs to, or ""
	stub    *declaration // nil if the released stub isn't at hand
	written *declaration // nil if the program lacks the function
}

func (m marked) isStub() bool {
	switch {
	case m.written == nil:
		return false
	case m.stub == nil:
		return m.written.isTrivial()
	}
	return m.written.code == m.stub.code
}

// folders returns the folders of some files, sorted.
func folders(sets ...map[string][]byte) []string {
	names := make(map[string]bool)
	for _, files := range sets {
		for name := range files {
			names[path.Dir(name)] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

// read reads one folder. It returns false if the student's files have a syntax error.
func (w Work) read(name string, table []course.Stubs) (*folder, bool) {
	f := &folder{
		program:  outlineOf(w.Files, name),
		stubs:    outlineOf(w.Stubs, name),
		solution: outlineOf(w.Solutions, name),
		isMarked: make(map[*declaration]bool),
		typePart: make(map[string]string),
		partOf:   make(map[*declaration]string),
		followed: make(map[string]string),
	}
	if f.program.hasErrors {
		return nil, false
	}
	if name != w.Lab {
		table = nil
	}
	f.hasStubs = len(f.stubs.all) > 0
	f.findMarked(table)
	f.divide()
	return f, true
}

// findMarked finds the functions that have a marker, or that the table names.
func (f *folder) findMarked(table []course.Stubs) {
	released := f.stubs
	if !f.hasStubs {
		released = f.program
	}
	for _, d := range released.all {
		if d.function == nil {
			continue
		}
		m := marked{name: d.name, parts: d.markers, owner: listedPart(table, d.name), written: f.program.find(d.name)}
		if m.owner == "" && (m.parts != nil || f.mayBeMarked(d)) {
			m.owner = listedPart(table, d.receiver)
		}
		switch {
		case len(m.parts) == 1:
			m.owner = m.parts[0]
		case m.parts == nil && m.owner == "":
			continue
		case m.parts == nil:
			m.parts = []string{m.owner}
		}
		if f.hasStubs {
			m.stub = d
		}
		f.marked = append(f.marked, m)
		f.isMarked[m.written] = true
		if d.receiver != "" {
			keepEarliest(f.typePart, d.receiver, m.parts[0])
		}
	}
}

// mayBeMarked reports whether a function could be one that students must write, although its marker is gone.
func (f *folder) mayBeMarked(d *declaration) bool {
	return !f.hasStubs && d.function != nil && d.function.Name.IsExported()
}

// listedPart returns the part whose [course.Stubs.Names] include a name, or "".
func listedPart(table []course.Stubs, name string) string {
	for _, row := range table {
		if slices.Contains(row.Names, name) {
			return row.Part
		}
	}
	return ""
}

// divide assigns the declarations to the parts whose functions use them. A declaration that nothing uses, such as an
// extra handler or an unfinished helper, goes with its receiver's type, or else with its file.
func (f *folder) divide() {
	f.assignMarked()
	// A type can begin before its first marked method, if students design the earlier part's handlers themselves.
	for name := range f.typePart {
		if part, isUsed := f.partOf[f.program.find(name)]; isUsed {
			keepEarliest(f.typePart, name, part)
		}
	}
	f.assignMarked()
	isCopied := f.filesFromSolution()
	byReceiver := func(d *declaration) (string, bool) {
		part, ok := f.partOf[f.program.find(d.receiver)]
		return part, ok
	}
	byFile := func(d *declaration) (string, bool) {
		part, ok := f.stubs.firstPart[d.file]
		return part, ok
	}
	anyPart := func(*declaration) (string, bool) { return "", true }
	for _, choose := range []func(*declaration) (string, bool){byReceiver, byFile, anyPart} {
		for _, d := range f.program.all {
			_, isAssigned := f.partOf[d]
			isLeftOver := isCopied[d.file] && f.solution.has(d) && !f.mayBeMarked(d)
			if isAssigned || isLeftOver {
				continue
			}
			if part, ok := choose(d); ok {
				f.assign(d, part)
			}
		}
	}
}

// assignMarked starts over, and assigns only the marked functions and what they use.
func (f *folder) assignMarked() {
	clear(f.partOf)
	clear(f.followed)
	for _, m := range f.marked {
		if m.written != nil {
			f.assign(m.written, m.parts[0])
		}
	}
}

// filesFromSolution returns the files in which an unused helper of the solution is a left-over. A copy of the solution
// without some parts keeps their helpers, but a student may also have pasted one from the handout for the next step.
// It must be called when only the marked functions have been assigned.
func (f *folder) filesFromSolution() map[string]bool {
	usesSolution := slices.ContainsFunc(f.program.all, func(d *declaration) bool {
		_, isUsed := f.partOf[d]
		return isUsed && d.function != nil && !f.isMarked[d] && f.solution.has(d) && !f.stubs.has(d)
	})
	files := make(map[string]bool)
	for _, d := range f.program.all {
		files[d.file] = usesSolution
	}
	for _, d := range f.program.all {
		if f.solution.find(d.name) == nil {
			files[d.file] = false
		}
	}
	return files
}

// assign records that a part uses a declaration, and everything that the declaration refers to. Marked functions keep
// their own parts.
func (f *folder) assign(d *declaration, part string) {
	if first := f.typePart[d.receiver]; compareParts(part, first) < 0 {
		part = first // an earlier part can't call this method, so it must mean another one of the same name
	}
	if !keepEarliest(f.partOf, d, part) {
		return
	}
	for _, reference := range f.program.references(d) {
		if !keepEarliest(f.followed, reference, part) {
			continue
		}
		for _, used := range f.program.byReference[reference] {
			if !f.isMarked[used] {
				f.assign(used, part)
			}
		}
	}
}

// keepEarliest stores a part under a key unless the same or an earlier part is there, and reports whether it did.
func keepEarliest[K comparable](parts map[K]string, key K, part string) bool {
	if before, ok := parts[key]; ok && compareParts(before, part) <= 0 {
		return false
	}
	parts[key] = part
	return true
}

// compareParts orders parts as the course does: 4A, 4B, 5A, 10A.
func compareParts(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b)) }

// uses reports whether a method or field is used in code that may belong to a part. Students extend the functions of
// earlier parts, but not those of later ones, so a use in Paxos (4P) doesn't count for Raft's persistence (4C).
func (f *folder) uses(name, part string) bool {
	for d, user := range f.partOf {
		if compareParts(user, part) <= 0 && d.selects(name) {
			return true
		}
	}
	return false
}

// declaresMethod reports whether the student has added a method with this name.
func (f *folder) declaresMethod(name string) bool {
	return slices.ContainsFunc(f.program.byReference["."+name], func(d *declaration) bool {
		return f.hasStubs && f.stubs.find(d.name) == nil
	})
}

// isFromSolution reports whether a helper comes from the reference solution. If the solution's own struct is there, so do
// its methods, although another part's code may have been removed from them.
func (f *folder) isFromSolution(d *declaration) bool {
	if f.solution.has(d) {
		return true
	}
	receiver := f.program.find(d.receiver)
	return receiver != nil && f.solution.has(receiver) && !f.stubs.has(receiver) && f.solution.find(d.name) != nil
}

// mayStay reports whether a finished program could still contain a stub. Kill may stay empty if all goroutines wait in
// Env.Sleep, and a constructor may return its type's zero value.
func (f *folder) mayStay(stub *declaration) bool {
	return strings.HasSuffix(stub.name, ".Kill") || stub.isConstructor() || f.solution.has(stub)
}
