// Package marks defines labs and their points, the outcomes of runs, and how outcomes become
// a grade. The table of labs (grader/labs.go) is written with its types. It runs nothing and
// writes no files.
package marks

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"distlabs/grader/sandbox"
)

// A Lab is a row of the table of labs.
type Lab struct {
	Dir     string   // the folder, which is also the lab's name in commands: lab1-clocks
	Package string   // the name in its package clause: clocks
	Title   string   // for reports
	Given   []string // files of the folder that the course provides, besides tests
	Imports []string // packages that its submissions may import, besides those that every lab may
	Parts   []Part
	Limits  sandbox.Limits // of one run of one test
	Mix     Mix            // how the runs of a test are made; the zero value is the default

	Tells Disclosure // what students may see of hidden tests that fail; "" is TellRule

	Late Late // what a late submission costs

	// RaceCost is what data races cost: so many percent of the points of a part, once. 0 means that
	// each test that reports one earns nothing. See [PartScore.AddUp].
	RaceCost int

	On     []string // the labs that it builds on, whose files are part of a submission
	Counts Ground   // if it builds on any: which result counts
}

// A Part is a group of tests that is announced, run and scored together.
type Part struct {
	Name  string // "1C"; the names of its tests end in it
	Title string
	Needs []string // parts that must earn all their points, or this one is not run
	On    []string // parts that it builds on, of this lab or of one that the lab builds on
	Bonus bool     // its points are bonus points: they are added to a student's points, but not to those of the lab
	Tests []Test

	// Worth is the points of the part. The points of its tests are then weights, so a new test does not change the
	// maximum. If Worth is 0, the part has the sum of its tests.
	Worth int
}

// A Test is a hidden test and its points.
type Test struct {
	Name   string
	Points int
	Policy Policy // what it earns if some runs fail; by default nothing

	Cases    int  // if a run tries many cases itself: how many runs it replaces; 0 is 1
	Plain    bool // it does not use the simulated network and has no record
	RealTime bool // its last run uses the wall clock

	On string // a part that it uses besides those that its own part builds on, or ""

	Tells Disclosure // what students may see, if not the same as for the lab
}

// A TestSource is a test as its authors have written it.
type TestSource struct {
	Name  string
	About string // its comment: the situation, and what a program must do there
	Text  string // the function with its comment
	File  string // the name of the file
}

// FindLab returns the lab with a name.
func FindLab(table []Lab, name string) (*Lab, error) {
	var names []string
	for i := range table {
		if table[i].Dir == name {
			return &table[i], nil
		}
		names = append(names, table[i].Dir)
	}
	return nil, fmt.Errorf("%q is not a lab; there are: %s", name, strings.Join(names, ", "))
}

// Hidden returns the package of the hidden suite, relative to the course.
func (l *Lab) Hidden() string { return path.Join("grader/hidden", l.Dir) }

// Solution returns the folder of the reference, relative to the course.
func (l *Lab) Solution() string { return path.Join("solutions", l.Dir) }

// Variants returns the folder of the variants, relative to the course.
func (l *Lab) Variants() string { return path.Join(l.Solution(), "variants") }

// Mutants returns the folder of the mutants, relative to the course.
func (l *Lab) Mutants() string { return path.Join(l.Solution(), "mutants") }

// Points returns the points of the lab without bonus points.
func (l *Lab) Points() int {
	sum := 0
	for _, p := range l.Parts {
		if !p.Bonus {
			sum += p.Points()
		}
	}
	return sum
}

// Points returns the points of the part.
func (p Part) Points() int { return p.Earns(p.Weights()) }

// Only returns the lab with some of its parts, or with all if none is named. The parts no
// longer need any that are left out. A late submission costs the same share of their points
// as of the whole lab.
func (l *Lab) Only(parts []string) (*Lab, error) {
	if len(parts) == 0 {
		return l, nil
	}
	some := *l
	some.Parts = nil
	var names []string
	for _, p := range l.Parts {
		names = append(names, p.Name)
		if slices.Contains(parts, p.Name) {
			p.Needs = slices.DeleteFunc(slices.Clone(p.Needs), func(need string) bool {
				return !slices.Contains(parts, need)
			})
			some.Parts = append(some.Parts, p)
		}
	}
	for _, name := range parts {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("%q is not a part of %s; there are: %s", name, l.Dir, strings.Join(names, ", "))
		}
	}
	if len(some.Parts) < len(l.Parts) {
		some.Title += " (" + strings.Join(parts, ", ") + ")"
	}
	some.Late = l.Late.share(some.Points(), l.Points())
	return &some, nil
}

// As returns the lab with the bonus parts and the stated points that it had when a submission was graded, so that
// a report that is written again keeps its maximum.
func (l *Lab) As(g *Grade) *Lab {
	was := *l
	was.Parts = slices.Clone(l.Parts)
	for i := range was.Parts {
		part := &was.Parts[i]
		if j := slices.IndexFunc(g.Parts, func(p PartScore) bool { return p.Name == part.Name }); j >= 0 {
			part.Bonus = g.Parts[j].Bonus
			part.Worth = g.Parts[j].Worth
		}
	}
	return &was
}

// Of returns the lab with the parts and tests of a result, so that an old report can be written again although the
// table has changed.
func (l *Lab) Of(g *Grade) *Lab {
	was := *l
	was.Parts = nil
	for _, p := range g.Parts {
		part := Part{Name: p.Name, Title: p.Title, Bonus: p.Bonus, Worth: p.Worth}
		if i := slices.IndexFunc(l.Parts, func(now Part) bool { return now.Name == p.Name }); i >= 0 {
			part.Needs = l.Parts[i].Needs
		}
		for _, t := range p.Tests {
			test := Test{Name: t.Test, Points: t.Max, Tells: t.Tells}
			if t.LeftOut() {
				test.Points = t.ByHand.LeftOut
			}
			part.Tests = append(part.Tests, test)
		}
		was.Parts = append(was.Parts, part)
	}
	return &was
}

// Tests yields the tests of all parts.
func (l *Lab) Tests() func(yield func(Test) bool) {
	return func(yield func(Test) bool) {
		for _, p := range l.Parts {
			for _, t := range p.Tests {
				if !yield(t) {
					return
				}
			}
		}
	}
}

// Test returns the test with a name.
func (l *Lab) Test(name string) (Test, error) {
	var names []string
	for t := range l.Tests() {
		if t.Name == name {
			return t, nil
		}
		names = append(names, t.Name)
	}
	return Test{}, fmt.Errorf("%s is not a test of %s; there are: %s", name, l.Dir, strings.Join(names, ", "))
}

// OwnTests is the file in a lab's folder in which students write tests of their own. It is
// released with an example. Its tests have no points, and the grader does not use it.
const OwnTests = "own_test.go"

// IsGiven reports whether the course provides a file of the lab's folder.
func (l *Lab) IsGiven(name string) bool {
	return strings.HasSuffix(name, "_test.go") || slices.Contains(l.Given, name)
}

// Alone returns the lab without the labs that it builds on. Only files in its own folder then
// belong to the student.
func (l *Lab) Alone() *Lab {
	own := *l
	own.On = nil
	return &own
}

// Dirs returns the folders of the lab and of the labs that it builds on.
func (l *Lab) Dirs() []string { return append([]string{l.Dir}, l.On...) }

// A submission of a lab that builds on others has files of several labs. The name of a file
// is server.go if it is of the lab itself, and else lab4-raft/raft.go.

// Named returns the name of a file of one of these labs.
func (l *Lab) Named(owner *Lab, base string) string {
	if owner.Dir == l.Dir {
		return base
	}
	return owner.Dir + "/" + base
}

// Place returns the path of a file, relative to the course.
func (l *Lab) Place(name string) (string, error) {
	dir, base := path.Split(name)
	if dir == "" {
		return l.Dir + "/" + base, nil
	}
	if !slices.Contains(l.On, strings.TrimSuffix(dir, "/")) {
		return "", fmt.Errorf("%s is not a file of %s", name, strings.Join(l.Dirs(), " or "))
	}
	return name, nil
}

// FilesOf returns the files of one of these labs, by their names in its folder.
func (l *Lab) FilesOf(owner *Lab, files map[string][]byte) map[string][]byte {
	some := make(map[string][]byte)
	for name, text := range files {
		if base := path.Base(name); name == l.Named(owner, base) {
			some[base] = text
		}
	}
	return some
}

func join(names []string) string { return strings.Join(names, " and ") }
