//go:build !grader

package simtest

import (
	"fmt"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/precheck"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
)

// A mutex is a field of the code under test that a goroutine waits to lock.
type mutex struct {
	field    *types.Var
	lab      string // the folder
	program  *source.Package
	findings []lint.Finding
}

// mutexOf returns the mutex that a goroutine waits for, or nil if the sources do not show it or
// are not there, as in the sandbox of the grader.
func mutexOf(g *goroutine) *mutex {
	f := g.lockFrame()
	if f == nil {
		return nil
	}
	at := lineOf(f)
	m := programs()[path.Dir(at.File)]
	if m.program == nil {
		return nil
	}
	if m.field = m.program.Locked(at); m.field == nil {
		return nil
	}
	return &m
}

// programs returns the labs whose tests are running, by folder. In each value, mutex.field is nil.
var programs = sync.OnceValue(func() map[string]mutex {
	dir, err := os.Getwd() // the folder of the package
	if err != nil || *budgetFlag != "" {
		return nil
	}
	return programsIn(dir)
})

// programsIn reads the lab or project in a folder, and the labs that it builds on.
func programsIn(dir string) map[string]mutex {
	all := make(map[string]mutex)
	if name := filepath.Base(dir); labName.MatchString(name) || name == project.Folder {
		for _, lab := range project.Folders(dir) {
			files := precheck.StudentFiles(filepath.Join(filepath.Dir(dir), lab))
			all[lab] = mutex{lab: lab, program: source.New(files), findings: lint.Check(course.Find(lab), files)}
		}
	}
	return all
}

// lineOf returns the line of a frame as [programs] names it, such as lab4-raft/election.go:45.
func lineOf(f *stack.Frame) source.Line {
	file := filepath.ToSlash(f.File)
	return source.Line{File: path.Base(path.Dir(file)) + "/" + path.Base(file), Line: f.Line}
}

// lines returns the lines in the lab of m at which a goroutine is, the outermost first.
func (m *mutex) lines(g *goroutine) (lines []source.Line) {
	for i := range slices.Backward(g.Frames) {
		if f := &g.Frames[i]; ofLab(f) && path.Dir(lineOf(f).File) == m.lab {
			lines = append(lines, lineOf(f))
		}
	}
	return lines
}

// mayBeHeld reports whether a goroutine may hold the mutex where it waits.
func (m *mutex) mayBeHeld(g *goroutine) bool { return m.program.MayHold(m.field, m.lines(g)) }

// lockedIn reports whether the function of a frame has locked the mutex before the line of the frame.
func (m *mutex) lockedIn(f *stack.Frame) bool {
	at := lineOf(f)
	return path.Dir(at.File) == m.lab && m.program.MayHold(m.field, []source.Line{at})
}

// isHeld reports whether lint has found that a goroutine holds the mutex where it waits.
func (m *mutex) isHeld(g *goroutine) bool {
	lines := m.lines(g)
	return m.mayBeHeld(g) && slices.ContainsFunc(m.findings, func(f lint.Finding) bool {
		return f.Rule == lint.LockHeld && slices.Contains(lines, source.Line{File: f.File, Line: f.Line})
	})
}

// withoutUnlock describes where lint has found that a function returns without unlocking the
// mutex.
func (m *mutex) withoutUnlock() (lines []string) {
	for _, f := range m.findings {
		if f.Rule == lint.MissingUnlock && m.program.MayHold(m.field, []source.Line{{File: f.File, Line: f.Line}}) {
			what, _, _ := strings.Cut(f.Text, ". ")
			lines = append(lines, fmt.Sprintf("%s:%d: %s.", path.Base(f.File), f.Line, what))
		}
	}
	return lines
}
