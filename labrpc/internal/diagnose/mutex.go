//go:build !grader

package diagnose

import (
	"fmt"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/precheck"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
)

// A mutex is a field of the code under test that a goroutine waits to lock.
type mutex struct {
	field *types.Var
	*sources
}

// mutexOf returns the mutex that a goroutine waits for, or nil if the sources do not show it.
func mutexOf(g *goroutines.Goroutine) *mutex {
	f := g.LockFrame()
	if f == nil {
		return nil
	}
	s := sourcesIn(path.Dir(f.File))
	field := s.program.Locked(lineOf(f))
	if field == nil {
		return nil
	}
	return &mutex{field: field, sources: s}
}

// sources are a package of the code under test: a lab, the project, or a program in the student's own folder.
type sources struct {
	dir      string // as stacks name it
	program  *source.Package
	findings []lint.Finding
}

// readSources caches the sources by folder, because one mistake often stops the clock in every test.
var readSources = struct {
	sync.Mutex
	byDir map[string]*sources
}{byDir: make(map[string]*sources)}

// sourcesIn returns the package in a folder that a stack names. It is empty if the folder can't be read.
func sourcesIn(dir string) *sources {
	readSources.Lock()
	defer readSources.Unlock()
	if s := readSources.byDir[dir]; s != nil {
		return s
	}
	onDisk := filepath.FromSlash(dir)
	if inCourse, isTrimmed := strings.CutPrefix(dir, "distlabs/"); isTrimmed { // by -trimpath
		onDisk = filepath.Join("..", inCourse)
	}
	files := precheck.StudentFiles(onDisk)
	s := &sources{dir: dir, program: source.New(files), findings: lint.Check(course.Find(path.Base(dir)), files)}
	readSources.byDir[dir] = s
	return s
}

// lineOf returns the line of a frame as its [sources] name it, such as lab4-raft/election.go:45.
func lineOf(f *stack.Frame) source.Line {
	file := filepath.ToSlash(f.File)
	return source.Line{File: path.Base(path.Dir(file)) + "/" + path.Base(file), Line: f.Line}
}

// lines returns the lines in the package of m at which a goroutine is, the outermost first.
func (m *mutex) lines(g *goroutines.Goroutine) (lines []source.Line) {
	for i := range slices.Backward(g.Frames) {
		if f := &g.Frames[i]; goroutines.OfLab(f) && path.Dir(f.File) == m.dir {
			lines = append(lines, lineOf(f))
		}
	}
	return lines
}

// mayBeHeld reports whether a goroutine may hold the mutex where it waits.
func (m *mutex) mayBeHeld(g *goroutines.Goroutine) bool {
	return m.program.MayHold(m.field, m.lines(g))
}

// lockedIn reports whether the function of a frame has locked the mutex before the line of the frame.
func (m *mutex) lockedIn(f *stack.Frame) bool {
	return path.Dir(f.File) == m.dir && m.program.MayHold(m.field, []source.Line{lineOf(f)})
}

// isHeld reports whether lint has found that a goroutine holds the mutex where it waits.
func (m *mutex) isHeld(g *goroutines.Goroutine) bool {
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
