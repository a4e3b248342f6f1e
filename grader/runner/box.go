package runner

import (
	"context"
	"fmt"
	"os"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
)

// The limits of a run, in addition to the limits in labs.go.
const (
	runTemp      = 64 << 20
	runFile      = 64 << 20
	runFiles     = 256
	runProcesses = 128
	runAddress   = 6 << 30 // a test under the race detector maps 2 GB and uses little of it
)

// boxOf returns the sandbox of a run that may write to dir.
func (bin *Binary) boxOf(dir string) sandbox.Box {
	return sandbox.Box{
		ReadOnly: append(sandbox.Libraries(), bin.Path),
		Writable: append([]string{dir}, bin.Writable...),
		Own:      true,
		Temp:     runTemp,
		Shares: sandbox.Shares{
			Processor: patience * bin.Lab.Limits.Real,
			Address:   runAddress,
			File:      runFile,
			Files:     runFiles,
			Processes: runProcesses,
		},
	}
}

// A toolchain holds the go command's GOROOT, GOMODCACHE and GOCACHE.
type toolchain struct{ root, modules, cache string }

// buildBox returns the sandbox of the go command. It can read all files, and write to
// its cache and to dir.
func (c *Course) buildBox(dir string) sandbox.Box {
	return sandbox.Box{
		// The sandbox has its own /tmp, which would hide a folder that is not listed.
		ReadOnly: []string{"/", c.Root, c.toolchain.root, c.toolchain.modules},
		Writable: []string{c.toolchain.cache, dir},
		Proc:     true,
		Temp:     1 << 30,
		Shares:   sandbox.Shares{Processor: buildTime, File: 1 << 30, Files: 4096},
	}
}

// Confine makes the course build and run submissions in a sandbox, in folders of
// [sandbox.Scratch]. It first downloads the modules that the lab's suite needs, because
// a sandbox has no network.
func (c *Course) Confine(ctx context.Context, s sandbox.Sandbox, lab *marks.Lab) error {
	cmd := c.Go(ctx, "list", "-deps", "-test", "-f", "", "./"+lab.Hidden(), "./"+lab.Dir)
	if out, err := cmd.CombinedOutput(); err != nil {
		if reason := computersFault(string(out)); len(out) > 0 && reason != "" {
			return fmt.Errorf("this computer cannot load the %s tests: %s", lab.Dir, reason)
		}
		return fmt.Errorf("download the modules for the %s tests: %w\n%s", lab.Dir, err, out)
	}
	out, err := c.Go(ctx, "env", "GOROOT", "GOMODCACHE", "GOCACHE").Output()
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	if err != nil || len(lines) != 3 {
		return fmt.Errorf("go env printed %q: %w", out, err)
	}
	c.toolchain = toolchain{root: lines[0], modules: lines[1], cache: lines[2]}
	for _, dir := range []string{c.toolchain.modules, c.toolchain.cache} {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
	}
	c.Sandbox = s
	return nil
}
