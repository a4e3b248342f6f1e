package build

import (
	"context"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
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

// newer matches a finding of go vet, with its file. With -stdversion, each is about something that is newer
// than the module's version of Go, in words that depend on the version.
var newer = regexp.MustCompile(`(?m)^(?:\./)?(\S+\.go):\d+:\d+: .*$`)

// checkVersion returns an error if the lab uses functions that are newer than the version of Go in go.mod,
// because the grader may have that version. The compiler does not report them.
func checkVersion(ctx context.Context, l lab.Lab, overlay string) error {
	run := func(args ...string) (string, error) {
		cmd := l.GoCommand(ctx, args...)
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	const format = `go{{.Module.GoVersion}}{{range context.ReleaseTags}} {{.}}{{end}}`
	out, err := run("list", "-overlay="+overlay, "-f", format, "./"+l.Name)
	versions := strings.Fields(out) // of the module, and all up to the installed one
	if err != nil || len(versions) == 0 {
		return computer.ExplainUntested(fmt.Errorf("determine the Go version: %w\n%s", err, out))
	}
	course := version.Lang(versions[0])
	if version.Compare(course, versions[len(versions)-1]) >= 0 {
		return nil
	}
	defer computer.Compiling("the code for go vet")()
	out, _ = run("vet", "-stdversion", "-overlay="+overlay, "./"+l.Name) // it also fails if it has findings
	var lines []string
	for _, m := range newer.FindAllStringSubmatch(cleanBuildOutput(out, l, overlay), -1) {
		if source.IsStudentFile(m[1]) {
			lines = append(lines, m[0])
		}
	}
	if lines == nil {
		return ctx.Err()
	}
	return fmt.Errorf("%s does not compile with %s, which the course targets and the grader may use:\n%s",
		l.Name, course, strings.Join(lines, "\n"))
}
