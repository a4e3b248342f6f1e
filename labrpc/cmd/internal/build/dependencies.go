package build

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/files"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/tool/computer"
)

// manyPackages is more than a student changes between two runs.
const manyPackages = 20

// Prepare compiles the packages that the tests of a lab need for the race detector or for a debugger,
// and shows how far it is. This takes long the first time, because Go keeps the results only of
// packages that were compiled before. After an error, the build that follows reports it.
func (b *Builder) Prepare(ctx context.Context, l lab.Lab, o Options) error {
	kind := "race"
	flags := []string{"-race"}
	purpose := "the race detector"
	if o.Debug {
		kind = "debug"
		flags = []string{debuggable}
		purpose = "a debugger"
	}
	earlier, err := fs.Glob(os.DirFS(l.Out), "bin/*-"+kind+".test*")
	if err != nil || len(earlier) > 0 {
		return err
	}
	flags = append(flags, "-overlay", o.overlayOf(l))
	stale := staleDependencies(ctx, l, flags)
	if len(stale) < manyPackages {
		return nil
	}
	b.Terminal.Printf("Compiling the course for %s. This happens only once.\n", purpose)
	build := l.GoCommand(ctx, slices.Concat([]string{"build", "-v"}, flags, stale)...)
	names, err := build.StderrPipe()
	if err == nil {
		err = build.Start()
	}
	if err != nil {
		return fmt.Errorf("compile for %s: %w", purpose, err)
	}
	bar := b.Terminal.Progress(len(stale), "packages")
	for lines := bufio.NewScanner(names); lines.Scan(); {
		if slices.Contains(stale, lines.Text()) {
			bar.Step(false)
		}
	}
	bar.End()
	build.Wait() // the build that follows reports the error
	return nil
}

// staleDependencies returns the packages that the lab's tests need and that Go's cache lacks for the given build
// flags. It omits the packages that depend on the student's files, and returns nil after an error.
func staleDependencies(ctx context.Context, l lab.Lab, flags []string) (stale []string) {
	// ForTest and the name main mark the packages that go test generates or compiles anew.
	const format = `{{if and .Stale (not .ForTest) (ne .Name "main")}}{{.ImportPath}} {{join .Deps " "}}{{end}}`
	args := slices.Concat([]string{"list"}, flags, []string{"-deps", "-test", "-f", format, "./" + l.Name})
	out, err := l.GoCommand(ctx, args...).Output()
	if err != nil {
		return nil
	}
	folders := project.Folders(l.Dir)
	isStudents := func(pkg string) bool { return slices.Contains(folders, path.Base(pkg)) }
	for line := range strings.Lines(string(out)) {
		if packages := strings.Fields(line); len(packages) > 0 && !slices.ContainsFunc(packages, isStudents) {
			stale = append(stale, packages[0])
		}
	}
	return stale
}

// backgroundLock is a file in out/bin. It is locked while a build runs in the background.
const backgroundLock = "background.lock"

// PrepareInBackground starts to compile the packages that the tests of a lab need for the race detector, and does
// not wait for the result. The build runs at low priority and outlives this command, so it is done by the time the
// student has corrected a failure.
//
// Only Go's build cache records what has been compiled. So the build starts again exactly if packages are missing:
// for another lab or version of Go, after go clean -cache, or after an interrupted build. A command that needs the
// packages earlier does not wait for a process of low priority, but compiles the remaining ones itself.
//
// Errors are ignored, because the build that needs the packages reports them.
func (b *Builder) PrepareInBackground(ctx context.Context, l lab.Lab, o Options) {
	if !computer.CgoWorks() {
		return // the build would fail, and start again after each failed test
	}
	lock, err := files.Lock(filepath.Join(l.Out, "bin", backgroundLock))
	if err != nil {
		return
	}
	defer lock.Close()
	flags := []string{"-race", "-overlay", o.overlayOf(l)}
	stale := staleDependencies(ctx, l, flags)
	if len(stale) == 0 {
		return
	}
	args := slices.Concat([]string{"build"}, flags, stale)
	build := inBackground(l.GoCommand(context.Background(), args...))
	build.Stdout = lock.(*os.File) // the build inherits the open file, which stays locked until the build ends
	if build.Start() != nil {
		return
	}
	build.Process.Release()
	b.Terminal.Printf("The course is being compiled for the race detector in the background. " +
		"This happens only once, and you can keep working.\n")
}
