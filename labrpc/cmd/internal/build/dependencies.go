package build

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/internal/project"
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
