// Package changes compares two commits of the course, and lists what may change a grade: tests and rules that were
// added, removed or changed, and points.
//
//	found, err := changes.Compare(changes.Commit{Files: released}, changes.Commit{Files: today}, nil)
//
// It reads the files and compiles nothing. Comments and formatting do not count. A test has changed if its function, a
// helper in the test files that it uses, or its row in the table has. A rule has changed if its statement or a function
// that names it has. Other changes in the packages of the tests are listed by function.
package changes

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/settings"
	"distlabs/grader/marks"
	"distlabs/grader/say"
)

// A Commit is a version of the course.
type Commit struct {
	Files    map[string][]byte
	Settings *settings.Course // apply if the files have none
	Ignore   bool             // the settings in the files do not count
}

// A Lab holds the differences in one lab.
type Lab struct {
	Dir   string
	Max   [2]int   // before and now; 0 if the commit does not have the lab
	Lines []string // one for each difference
}

// Found holds the differences between two commits.
type Found struct {
	Labs      []Lab    // in use, also those without differences
	Framework []string // packages of the simulated network whose code differs
}

// Compare returns the differences in the labs and parts that are in use. If used is nil, all are.
func Compare(before, now Commit, used *settings.Course) (*Found, error) {
	var inUse []string // parts
	var sides [2]*side
	for i, commit := range []Commit{before, now} {
		t, err := readTable(commit.Files)
		if err != nil {
			return nil, err
		}
		sides[i] = &side{Commit: commit, table: t}
		for _, lab := range used.Apply(t.labs, nil) {
			if used != nil && used.Lab(lab.Dir) == nil {
				continue
			}
			for _, part := range lab.Parts {
				inUse = append(inUse, part.Name)
			}
		}
	}
	var dirs []string
	for _, s := range sides {
		if err := s.use(inUse); err != nil {
			return nil, err
		}
		dirs = append(dirs, slices.Collect(maps.Keys(s.labs))...)
	}
	slices.Sort(dirs)
	found := new(Found)
	for _, dir := range slices.Compact(dirs) {
		lab, err := compareLab(dir, sides[0], sides[1])
		if err != nil {
			return nil, err
		}
		found.Labs = append(found.Labs, lab)
	}
	found.Framework = framework(before.Files, now.Files)
	return found, nil
}

// A side is one of the two commits.
type side struct {
	Commit
	table *table
	labs  map[string]*marks.Lab // with the settings, and only with the parts in use
}

// use applies the settings to the table.
func (s *side) use(parts []string) (err error) {
	if text, ok := s.Files[settings.File]; ok && !s.Ignore {
		if s.Settings, err = settings.Parse(text, s.table.labs, nil); err != nil {
			return err
		}
	}
	s.labs = make(map[string]*marks.Lab)
	for _, lab := range s.Settings.Apply(s.table.labs, parts) {
		lab.Parts = slices.DeleteFunc(slices.Clone(lab.Parts), func(p marks.Part) bool {
			return !slices.Contains(parts, p.Name)
		})
		if len(lab.Parts) > 0 {
			s.labs[lab.Dir] = &lab
		}
	}
	return nil
}

func compareLab(dir string, before, now *side) (Lab, error) {
	l := Lab{Dir: dir}
	old, lab := before.labs[dir], now.labs[dir]
	switch {
	case old == nil:
		return Lab{Dir: dir, Max: [2]int{0, lab.Points()}, Lines: []string{"the lab was added"}}, nil
	case lab == nil:
		return Lab{Dir: dir, Max: [2]int{old.Points(), 0}, Lines: []string{"the lab was removed"}}, nil
	}
	l.Max = [2]int{old.Points(), lab.Points()}
	oldSuite, err := readSuite(before.Files, old)
	if err != nil {
		return l, err
	}
	suite, err := readSuite(now.Files, lab)
	if err != nil {
		return l, err
	}
	l.compareSettings(before.Settings.Lab(dir), now.Settings.Lab(dir))
	for _, field := range differing(before.table.policies[dir], now.table.policies[dir]) {
		l.add("%s has changed in labs.go", field)
	}
	l.compareParts(old, lab)
	l.compareTests(before.tests(old, oldSuite), now.tests(lab, suite))
	l.compareRules(oldSuite, suite)
	return l, nil
}

func (l *Lab) add(format string, args ...any) {
	l.Lines = append(l.Lines, fmt.Sprintf(format, args...))
}

func (l *Lab) compareSettings(before, now *settings.Lab) {
	if before == nil || now == nil {
		return
	}
	if !before.Deadline.Equal(now.Deadline) {
		l.add("deadline: %s, before %s", cmp.Or(now.Due, "none"), cmp.Or(before.Due, "none"))
	}
	if *cmp.Or(before.Late, new(settings.Late)) != *cmp.Or(now.Late, new(settings.Late)) {
		l.add("the rule for late submissions has changed")
	}
}

func (l *Lab) compareParts(before, now *marks.Lab) {
	describe := func(lab *marks.Lab) map[string]string {
		parts := make(map[string]string)
		for _, p := range lab.Parts {
			kind := "point"
			if p.Bonus {
				kind = "bonus point"
			}
			parts[p.Name] = fmt.Sprintf("%d %s", p.Points(), say.Plural(p.Points(), kind))
		}
		return parts
	}
	old, parts := describe(before), describe(now)
	for _, name := range differing(old, parts) {
		l.add("part %s: %s, before %s", name, cmp.Or(parts[name], "removed"), cmp.Or(old[name], "none"))
	}
}

// A test holds what decides about the points of a test.
type test struct {
	weight int
	code   string
}

func (s *side) tests(lab *marks.Lab, suite *suite) map[string]test {
	tests := make(map[string]test)
	for t := range lab.Tests() {
		tests[t.Name] = test{t.Points, s.table.options[t.Name] + suite.tests.code(t.Name)}
	}
	return tests
}

func (l *Lab) compareTests(before, now map[string]test) {
	var added, removed, changed []string
	for _, name := range differing(before, now) {
		old, was := before[name]
		t, is := now[name]
		switch {
		case !was:
			added = append(added, fmt.Sprintf("test added:   %s, with weight %d", name, t.weight))
		case !is:
			removed = append(removed, "test removed: "+name)
		case old.code == t.code:
			changed = append(changed, fmt.Sprintf("test changed: %s, only its weight: %d, before %d",
				name, t.weight, old.weight))
		case old.weight != t.weight:
			changed = append(changed, fmt.Sprintf("test changed: %s, also its weight: %d, before %d",
				name, t.weight, old.weight))
		default:
			changed = append(changed, "test changed: "+name)
		}
	}
	l.Lines = slices.Concat(l.Lines, added, removed, changed)
}

func (l *Lab) compareRules(before, now *suite) {
	var checked []string
	for _, name := range differing(before.rules, now.rules) {
		old, was := before.rules[name]
		r, is := now.rules[name]
		switch {
		case !was:
			l.add("rule added:   %s: %s", name, r.statement)
		case !is:
			l.add("rule removed: %s", name)
		case old.statement != r.statement:
			l.add("rule changed: %s, now: %s", name, r.statement)
		default:
			checked = append(checked, name)
		}
	}
	for some := range slices.Chunk(checked, 4) {
		l.add("rule changed, in the code that checks it: %s", strings.Join(some, ", "))
	}
	const most = 6
	if names := differing(before.shared, now.shared); len(names) > most {
		l.add("code that tests share has changed: %s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	} else if len(names) > 0 {
		l.add("code that tests share has changed: %s", strings.Join(names, ", "))
	}
}

// differing returns the sorted keys that are only in one map, or have different values.
func differing[V comparable](a, b map[string]V) (keys []string) {
	for key, value := range a {
		if other, ok := b[key]; !ok || other != value {
			keys = append(keys, key)
		}
	}
	for key := range b {
		if _, ok := a[key]; !ok {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// framework returns the packages that run with every test and whose code differs.
func framework(before, now map[string][]byte) (dirs []string) {
	code := func(files, others map[string][]byte) map[string]string {
		all := make(map[string]string)
		for name, text := range files {
			inFramework := strings.HasPrefix(name, "labrpc/") || strings.HasPrefix(name, "labgob/")
			isTool := strings.HasPrefix(name, "labrpc/cmd/") || strings.HasPrefix(name, "labrpc/cluster/")
			differs := string(text) != string(others[name])
			if inFramework && !isTool && isSource(name) && differs {
				all[name] = tokens(text)
			}
		}
		return all
	}
	for _, name := range differing(code(before, now), code(now, before)) {
		dirs = append(dirs, path.Dir(name))
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}
