package build

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/computer"
)

// CheckAsGrader compiles the package of a lab without its tests, as the grader does. A project needs no such check.
func CheckAsGrader(ctx context.Context, l lab.Lab) error {
	if l.IsProject() {
		return nil
	}
	defer computer.Compiling("your code")()
	cmd := l.GoCommand(ctx, "build", "-overlay="+l.Overlay, "./"+l.Name)
	out, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err == nil {
		return checkOriginals(ctx, l)
	}
	files, err := fs.Glob(os.DirFS(l.Dir), "*.go")
	if err != nil {
		return err
	}
	excluded := make(map[string][]byte) // the compiler reports the other files
	for _, base := range files {
		file := filepath.Join(l.Dir, base)
		text, err := os.ReadFile(file)
		if name := l.Rel(file); err == nil && source.Excluded(name, text) != "" {
			excluded[name] = text
		}
	}
	lines := strings.Split(cleanBuildOutput(string(out), l, l.Overlay), "\n")
	lines = append(lines, lint.Explain(lines, excluded)...)
	return computer.BuildError(l.Name, "the way the grader builds it, without your test files",
		strings.Join(lines, "\n"))
}

// The grader takes only the student's own files from a submission. Students may change the other files, for example to
// add a print statement, but their code must not need these changes.

// checkOriginals returns an error if the lab does not compile with the course's files as they were released, or needs a
// newer version of Go. In the staff's repository, the present files are the originals.
func checkOriginals(ctx context.Context, l lab.Lab) error {
	r, err := l.CompareWithOriginals()
	if err != nil {
		return fmt.Errorf("compare the course's files with %s: %w", course.Originals, err)
	}
	if len(r.Changes) == 0 {
		return checkVersion(ctx, l, l.Overlay)
	}
	scratch, err := os.MkdirTemp("", "lab-originals-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	overlay, err := r.Write(scratch)
	if err != nil {
		return err
	}
	done := computer.Compiling("your code with the course's original files")
	out, err := l.GoCommand(ctx, "list", "-export", "-test", "-f={{\"\"}}", "-overlay="+overlay, "./"+l.Name).CombinedOutput()
	done()
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil && !computer.ShowsCode(string(out)):
		return computer.BuildError(l.Name, "", strings.TrimSpace(string(out)))
	case err != nil:
		err = computer.BuildError(l.Name, "the way the grader builds it",
			lab.WithOriginalPaths(cleanBuildOutput(string(out), l, overlay)))
	default:
		if err = checkVersion(ctx, l, overlay); err == nil {
			return nil
		}
	}
	return fmt.Errorf("%w\nThe grader uses its own go.mod and its own copies of the course files, "+
		"so code that depends on these changes will get no points:\n    %s\n"+
		"Undo the changes that your code depends on, and move your declarations into your own files in %s",
		err, strings.Join(r.Changes, "\n    "), l.Name)
}
