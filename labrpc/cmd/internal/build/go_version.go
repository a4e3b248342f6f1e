package build

import (
	"context"
	"fmt"
	"go/version"
	"regexp"
	"strings"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/computer"
)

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
