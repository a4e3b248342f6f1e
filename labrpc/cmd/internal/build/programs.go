package build

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/tool/computer"
)

// Program compiles a program of the course, and returns its path.
func Program(ctx context.Context, l lab.Lab, name string) (path string, err error) {
	path = filepath.Join(l.Out, "bin", name)
	if runtime.GOOS == "windows" {
		path += ".exe"
	}
	defer computer.Compiling("the program " + name)()
	cmd := l.GoCommand(ctx, "build", "-o", path, "distlabs/labrpc/cmd/"+name)
	if out, err := buildProgram(cmd, path); err != nil {
		return "", computer.ExplainUntested(fmt.Errorf("compile %s: %w\n%s", name, err, out))
	}
	return path, nil
}

// buildProgram runs a go command that writes a program to path, and returns the command's output.
//
// The go command doesn't repair a program that a power cut has damaged: it considers a truncated one up to date, and
// refuses to overwrite one that is full of zeros. So a stamp next to the program records what it looked like when it was
// built, and a program that no longer matches is removed first.
func buildProgram(cmd *exec.Cmd, path string) ([]byte, error) {
	stampFile := path + ".stamp"
	stamp, _ := os.ReadFile(stampFile) // a missing stamp doesn't match
	if string(stamp) != stampOf(path) {
		os.Remove(path) // if this fails, the go command may still succeed
	}
	out, err := cmd.CombinedOutput()
	if now := stampOf(path); err == nil && now != string(stamp) {
		os.WriteFile(stampFile, []byte(now), 0o666) // an error only makes the next build slower
	}
	return out, err
}

// stampOf describes a file by its size, its mode and its first bytes, because hashing all of it would slow down each
// command. It returns "" if the file can't be read.
func stampOf(path string) string {
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return ""
	}
	header, err := io.ReadAll(io.LimitReader(f, 16))
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%d %v %x\n", info.Size(), info.Mode(), header)
}
