package fetch

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/disk"
)

// checkIdle returns an error if a git is working in a folder, or if it can't tell. That git may be a TA's, or it may
// have outlived the grader that started it.
func checkIdle(ctx context.Context, dir string) error {
	list := gitsFromLsof
	if runtime.GOOS == "linux" {
		list = gitsFromProc
	}
	gits, err := list(ctx)
	if err != nil {
		return fmt.Errorf("list the running git processes: %w", err)
	}
	dir = resolved(dir)
	for id, paths := range gits {
		if slices.ContainsFunc(paths, func(path string) bool { return disk.IsBelow(dir, resolved(path)) }) {
			return fmt.Errorf("git is still running in %s as process %s", dir, id)
		}
	}
	return nil
}

// gitsFromProc returns the paths that each git process is using, by process ID.
func gitsFromProc(context.Context) (map[string][]string, error) {
	if _, err := os.Stat("/proc/self"); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir("/proc")
	gits := make(map[string][]string)
	for _, e := range entries {
		// Reading fails if the process has ended or belongs to another account.
		read := func(name string) []string {
			text, _ := os.ReadFile(filepath.Join("/proc", e.Name(), name))
			return strings.Split(string(text), "\x00")
		}
		if !isGit(read("comm")[0]) {
			continue
		}
		cwd, _ := os.Readlink(filepath.Join("/proc", e.Name(), "cwd"))
		paths := []string{cwd}
		add := func(path string) {
			if !filepath.IsAbs(path) {
				path = filepath.Join(cwd, path)
			}
			paths = append(paths, path)
		}
		for _, arg := range read("cmdline") {
			add(strings.TrimPrefix(arg, "--git-dir="))
		}
		for _, variable := range read("environ") {
			if path, ok := strings.CutPrefix(variable, "GIT_DIR="); ok {
				add(path)
			}
		}
		gits[e.Name()] = paths
	}
	return gits, err
}

// gitsFromLsof is like gitsFromProc, for macOS. It finds each git's working folder and open files.
func gitsFromLsof(ctx context.Context) (map[string][]string, error) {
	program, err := exec.LookPath("lsof")
	if err != nil {
		program = "/usr/sbin/lsof" // cron's PATH lacks this folder
	}
	// lsof also fails if there is no git. Asking for our own process too shows whether it has worked.
	out, err := exec.CommandContext(ctx, program, "-nPw", "-Fpcn", "-c", "git", "-p", strconv.Itoa(os.Getpid())).Output()
	if err != nil && (len(out) == 0 || !isFailureExit(err)) {
		return nil, err
	}
	gits := make(map[string][]string)
	var id, command string
	for line := range strings.Lines(string(out)) {
		switch value := strings.TrimSuffix(line[1:], "\n"); {
		case line[0] == 'p':
			id = value
		case line[0] == 'c':
			command = value
		case line[0] == 'n' && isGit(command):
			if path, err := strconv.Unquote(`"` + value + `"`); err == nil { // lsof escapes non-ASCII bytes
				value = path
			}
			gits[id] = append(gits[id], value)
		}
	}
	return gits, nil
}

func isGit(command string) bool {
	return strings.TrimSpace(command) == "git" || strings.HasPrefix(command, "git-")
}
