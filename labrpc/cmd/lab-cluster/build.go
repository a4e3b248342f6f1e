package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/course"
	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/computer"
)

// A source is the student's code of a lab.
type source struct {
	lab     string // such as "lab5-kvraft"
	about   about  // the description of this lab
	root    string // the folder of the course
	overlay string // see -overlay in go help build; may be ""
}

// The names of the built programs begin with programPrefix. Each gets a new name, because Windows does not replace a
// program that is running. The names of incomplete programs begin with partPrefix.
const (
	programPrefix = "program-"
	partPrefix    = "part-"
)

// build compiles the student's code into a program in dir, and returns its path.
func (s source) build(ctx context.Context, dir string) (string, error) {
	name := fmt.Sprint(time.Now().UnixNano())
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	part, program := filepath.Join(dir, partPrefix+name), filepath.Join(dir, programPrefix+name)
	defer os.Remove(part)
	if err := copyLast(dir, part); err != nil {
		return "", err
	}
	defer computer.Compiling("your code")()
	pkg := "./" + s.lab + "/" + programDir
	cmd := computer.Go(ctx, s.root, "build", "-ldflags=-s -w", "-overlay", s.overlay, "-o", part, pkg)
	out, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		return "", ctx.Err()
	}
	if err != nil {
		reason := cmp.Or(course.OwnModule(s.root, string(out)), withoutHeadings(string(out)))
		return "", computer.BuildError(s.lab, "", reason)
	}
	return program, files.Rename(part, program)
}

// copyLast copies the last program in dir to a new path, if there is one. The go command then links only if this
// copy is outdated, which saves a second.
func copyLast(dir, path string) error {
	last, err := programs(dir)
	if err != nil || len(last) == 0 {
		return err
	}
	text, err := os.ReadFile(last[len(last)-1])
	if err != nil {
		return err
	}
	return os.WriteFile(path, text, 0o777)
}

// programs returns the paths of the programs in dir, the newest last.
func programs(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(dir) // sorted
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), programPrefix) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, err
}

// withoutHeadings removes the lines of the Go command that name packages.
func withoutHeadings(out string) string {
	lines := strings.Split(strings.TrimSpace(out), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "# ") })
	return strings.Join(lines, "\n")
}
