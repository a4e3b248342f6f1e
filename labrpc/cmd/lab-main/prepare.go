package main

import (
	"bufio"
	"context"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
)

// manyPackages is more than a student changes between two runs.
const manyPackages = 20

// prepare compiles the packages that the tests of a lab need for the race detector or for a debugger,
// and shows how far it is. This takes long the first time, because Go keeps the results only of
// packages that were compiled before. After an error, the build that follows reports it.
func (s session) prepare(ctx context.Context, l lab, o buildOptions) error {
	kind := "race"
	flags := []string{"-race"}
	purpose := "the race detector, which finds data races"
	if o.debug {
		kind = "debug"
		flags = []string{debuggable}
		purpose = "a debugger"
	}
	earlier, err := fs.Glob(os.DirFS(l.out), "bin/*-"+kind+".test*")
	if err != nil || len(earlier) > 0 {
		return err
	}
	flags = append(flags, "-overlay", o.overlay)
	staleOnly := []string{"-deps", "-test", "-f", "{{if .Stale}}{{.ImportPath}}{{end}}", "./" + l.name}
	list := l.goCommand(ctx, slices.Concat([]string{"list"}, flags, staleOnly)...)
	out, _ := list.Output()
	stale := make(map[string]bool)
	args := append([]string{"build", "-v"}, flags...)
	for _, name := range strings.Split(string(out), "\n") {
		if name != "" && !strings.Contains(name, " ") && !strings.HasSuffix(name, ".test") { // those of tests
			stale[name] = true
			args = append(args, name)
		}
	}
	if len(stale) < manyPackages {
		return nil
	}
	s.printf("Go compiles the course for %s. This happens only once.\n", purpose)
	build := l.goCommand(ctx, args...)
	names, err := build.StderrPipe()
	if err == nil {
		err = build.Start()
	}
	if err != nil {
		return fmt.Errorf("compile for %s: %w", purpose, err)
	}
	bar := newProgress(s, len(stale), "packages")
	for lines := bufio.NewScanner(names); lines.Scan(); {
		if stale[lines.Text()] {
			bar.step(false)
		}
	}
	bar.end()
	build.Wait() // the build that follows reports the error
	return nil
}
