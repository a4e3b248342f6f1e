package release

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// goTestChecks are the checks of go vet whose findings keep a student's plain go test from running any test.
var goTestChecks = []string{
	"atomic", "bools", "buildtag", "directive", "errorsas", "ifaceassert", "nilfunc", "printf", "stdversion",
	"stringintconv", "tests",
}

// vet runs go vet on the release in a folder, and prints its findings as a warning. They are an error only if one of
// them would stop go test in a tested version of Go. Any new version may find more, which must not stop the release
// of an unchanged course.
func vet(ctx context.Context, dir string, out io.Writer) error {
	findings, err := vetFindings(ctx, dir)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil {
		fmt.Fprintln(out, "warning:", goversion.ExplainToStaff(err))
	}
	if len(findings) == 0 {
		return nil
	}
	var lines []string
	for _, f := range findings {
		lines = append(lines, fmt.Sprintf("  %s: %s", f.Posn, f.Message))
	}
	slices.Sort(lines)
	list := strings.Join(slices.Compact(lines), "\n") // a file is checked again with its package's tests
	if !slices.ContainsFunc(findings, func(f finding) bool { return slices.Contains(goTestChecks, f.check) }) {
		fmt.Fprintf(out, "warning: go vet reports the following, which doesn't stop the release:\n%s\n", list)
		return nil
	}
	refusal := errors.New("go vet reports the following, so plain go test would fail for students:\n" + list)
	if goversion.Untested() == "" {
		return refusal
	}
	fmt.Fprintln(out, "warning:", goversion.ExplainToStaff(refusal))
	return nil
}

// A finding is a diagnostic in the output of go vet -json.
type finding struct {
	Posn    string // file, line and column
	Message string
	check   string
}

// vetFindings returns what go vet finds in the release in a folder. An error means that the findings may be incomplete.
func vetFindings(ctx context.Context, dir string) (all []finding, err error) {
	defer computer.Compiling("the release")()
	root, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, "go", "vet", "-json", "-mod=readonly", "./...")
	cmd.Dir = root
	cmd.Env = append(goEnv(), "PWD="+root) // so that the positions begin with root
	var errs bytes.Buffer
	cmd.Stderr = &errs
	printed, failed := cmd.Output()
	for decoder := json.NewDecoder(bytes.NewReader(printed)); decoder.More(); {
		var packages map[string]map[string][]finding // by package and check
		if err := decoder.Decode(&packages); err != nil {
			failed = errors.Join(failed, err)
			break
		}
		for _, checks := range packages {
			for check, found := range checks {
				for _, f := range found {
					f.Posn, f.check = strings.TrimPrefix(f.Posn, root+string(filepath.Separator)), check
					all = append(all, f)
				}
			}
		}
	}
	if failed != nil {
		return all, fmt.Errorf("go vet could not check the whole release: %w\n%s", failed, bytes.TrimSpace(errs.Bytes()))
	}
	return all, nil
}
