// Package build compiles a lab's tests with the student's files, and checks that the grader could compile them too.
//
//	b := &build.Builder{Terminal: t}
//	defer b.Close()
//	suite, err := b.Build(ctx, l, build.Options{Race: true})
package build

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/course"
	"distlabs/labrpc/internal/overlay"
	"distlabs/labrpc/internal/precheck"
	"distlabs/labrpc/order"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/testprocess"
)

// A Suite is a lab's compiled tests.
type Suite struct {
	Lab    lab.Lab
	Binary testprocess.Binary
	Race   bool
	Tests  []string // in the order of the files
}

// Flags returns [lab.Lab.Flags], with -package if the tests are not in the lab's folder.
func (s *Suite) Flags() string {
	if s.Binary.Dir != s.Lab.Dir {
		return " -package " + terminal.Quote(s.Lab.Rel(s.Binary.Dir)) + s.Lab.Flags()
	}
	return s.Lab.Flags()
}

// Options say how to compile a lab's tests. The lab says which files to use.
type Options struct {
	Race     bool      // use the race detector
	Debug    bool      // compile for a debugger
	Dir      string    // the absolute path of the tests' package; "" for the lab's folder
	Snapshot *Snapshot // compile this copy of the student's files, with its switches; may be nil
}

// overlayOf returns the overlay with the files to compile, or "".
func (o Options) overlayOf(l lab.Lab) string {
	if o.Snapshot != nil {
		return o.Snapshot.overlay
	}
	return l.Overlay
}

func (o Options) hasSwitches(l lab.Lab) bool {
	return !o.Debug && (o.Snapshot != nil || l.Without != "")
}

// Build calls [Builder.Compile], and then warns if the course does not work with this version of Go.
func (b *Builder) Build(ctx context.Context, l lab.Lab, o Options) (*Suite, error) {
	s, err := b.Compile(ctx, l, o)
	if s != nil {
		b.TryGo(ctx, s)
	}
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return s, err
}

// ErrInterrupted is the error of a build or a check that was stopped with Ctrl-C.
var ErrInterrupted = errors.New("interrupted")

// Compile compiles the tests of a lab. A compile error contains the paths of the lab's files.
func (b *Builder) Compile(ctx context.Context, l lab.Lab, o Options) (*Suite, error) {
	dir := cmp.Or(o.Dir, l.Dir)
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("the folder %s does not exist", dir)
	}
	folder, err := b.folders.folder(filepath.Join(l.Out, "bin"))
	if err != nil {
		return nil, err
	}
	s := &Suite{Lab: l, Binary: testprocess.Binary{Dir: dir}, Race: o.Race}
	defer computer.Compiling("the tests")()
	out, err := s.compile(ctx, o, folder)
	if err != nil {
		if failed := s.checkDetector(ctx); failed != nil {
			return nil, failed
		}
	}
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	if err != nil && out == "" {
		return nil, err
	}
	if err != nil {
		return nil, computer.BuildError(l.Rel(dir), "", out)
	}
	if strings.HasSuffix(out, "[no test files]") { // go reports no error in this case
		return nil, fmt.Errorf("%s has no tests", l.Rel(dir))
	}
	listed := testprocess.Binary{Path: s.Binary.Path, Dir: dir}
	s.Binary.Env = append(s.Binary.Env, precheck.Environment(dir)...)
	s.Binary.Env = append(s.Binary.Env, order.Order{Floods: true, Processors: course.Processors(s.Race)}.Env()...)
	if s.Tests, err = listed.List(ctx); err != nil {
		if failed := s.checkDetector(ctx); failed != nil {
			return nil, failed
		}
	}
	return s, err
}

// checkDetector returns an error if the tests need the race detector, and that does not work on this computer.
func (s *Suite) checkDetector(ctx context.Context) error {
	if !s.Race {
		return nil
	}
	switch err := computer.TryRaceDetector(ctx, s.Lab.GoCommand); {
	case err == nil || ctx.Err() != nil:
		return nil
	case errors.Is(err, computer.ErrDetectorDoesNotStart):
		return noDetector(err.Error())
	default:
		return whyNoDetector(err.Error())
	}
}

// debuggable lets a debugger show all variables.
const debuggable = "-gcflags=all=-N -l"

// lessCollection makes the compiler and the linker collect garbage less often, which saves a seventh of their CPU time.
var lessCollection = []string{"GOGC=400", "GOMEMLIMIT=1GiB"}

// compile runs go test -c, which writes the tests to a folder, and returns its output.
func (s *Suite) compile(ctx context.Context, o Options, folder string) (string, error) {
	l := s.Lab
	base := o.overlayOf(l)
	if o.Debug { // a debugger shows the original files
		return s.compileWith(ctx, o, folder, base)
	}
	scratch, err := os.MkdirTemp(folder, "overlay-")
	if err != nil {
		return err.Error(), err
	}
	defer os.RemoveAll(scratch)
	if o.hasSwitches(l) {
		if base, s.Binary.Env, err = switchOverlay(l, base, scratch, o.Snapshot); err != nil {
			return "", err
		}
	}
	program, err := overlay.Read(l.Dir, base)
	if err != nil {
		return err.Error(), err
	}
	attempt := func(changed map[string][]byte, flags ...string) (string, error) {
		file, err := program.Write(scratch, changed)
		if err != nil {
			return err.Error(), err
		}
		return s.compileWith(ctx, o, folder, file, flags...)
	}
	if s.Race {
		return attempt(nil)
	}
	for changed := range source.Rewritings(program.Files) {
		if out, err := attempt(changed); err == nil {
			return out, nil
		}
	}
	return attempt(nil, computer.UnchangedFlag)
}

// compileWith compiles the files of an overlay, which may be "". flags are added to the go command.
func (s *Suite) compileWith(ctx context.Context, o Options, folder, overlay string, flags ...string) (string, error) {
	l := s.Lab
	name := strings.NewReplacer("/", "-", "..", "").Replace(l.Rel(s.Binary.Dir))
	args := slices.Concat([]string{"test", "-c"}, computer.TestFlags(s.Race), flags)
	if o.Debug {
		args = append(args, debuggable, "-ldflags=") // with debug information
		name += "-debug"
	} else {
		// The linker drops debug information. This flag applies only to the lab's package and its tests, which each
		// edit compiles again, so all other packages are still found in the cache.
		args = append(args, "-gcflags=-dwarf=false")
	}
	if s.Race {
		name += "-race"
	}
	if o.overlayOf(l) != "" {
		name += "-overlay"
	}
	if o.hasSwitches(l) {
		name += "-switches"
	}
	if overlay != "" {
		args = append(args, "-overlay", overlay)
	}
	name += ".test"
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	s.Binary.Path = filepath.Join(folder, name)
	cmd := l.GoCommand(ctx, append(args, "-o", s.Binary.Path, "./"+l.Rel(s.Binary.Dir))...)
	cmd.Env = slices.Concat(lessCollection, cmd.Environ()) // the student's own settings come last, so they win
	out, err := buildProgram(cmd, s.Binary.Path)
	if errors.Is(err, exec.ErrNotFound) {
		return "the go command is not on your PATH; install Go from go.dev/dl", err
	}
	return cleanBuildOutput(string(out), l, overlay), err
}
