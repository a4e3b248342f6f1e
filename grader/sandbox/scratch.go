package sandbox

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
)

// Scratch creates a folder in which tests are compiled and run. The caller must remove it.
//
// The folder is normally in the temporary directory. On hardened servers, that directory may not allow
// programs to run, or may be closed to other users. Scratch then tries $GOTMPDIR, /var/tmp and the user's
// cache directory.
func Scratch() (string, error) {
	cache, _ := os.UserCacheDir() // "" if there is none
	parents := []string{os.TempDir(), os.Getenv("GOTMPDIR"), "/var/tmp", cache}
	parents = slices.DeleteFunc(parents, func(dir string) bool { return dir == "" })
	if os.Getuid() == 0 { // boxes have their own users, and bubblewrap needs a folder that these can enter
		closed := slices.DeleteFunc(slices.Clone(parents), openToAll)
		parents = append(slices.DeleteFunc(parents, func(dir string) bool { return !openToAll(dir) }), closed...)
	}
	var failed []error
	for _, parent := range parents {
		dir, err := scratchIn(parent)
		if err == nil {
			return dir, nil
		}
		failed = append(failed, err)
	}
	return "", fmt.Errorf("cannot find a temporary folder that allows running programs: set TMPDIR to a folder on a "+
		"file system that is not mounted with noexec\n%w", errors.Join(failed...))
}

// scratchIn creates a folder below parent, and runs a program there.
func scratchIn(parent string) (dir string, err error) {
	if dir, err = os.MkdirTemp(parent, "grader-"); err != nil {
		return "", err
	}
	program, err := copyOfTrue(dir)
	if err == nil {
		err = exec.Command(program).Run()
	}
	if errors.Is(err, exec.ErrNotFound) || errors.As(err, new(*exec.ExitError)) {
		err = nil // there is no such program, or it was started
	}
	// The users of boxes must reach their files.
	if err = errors.Join(err, os.RemoveAll(program), os.Chmod(dir, 0o711)); err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return dir, nil
}

// copyOfTrue copies true(1) into a folder, and returns its path.
func copyOfTrue(dir string) (string, error) {
	program, err := exec.LookPath("true")
	if err != nil {
		return "", err
	}
	text, err := os.ReadFile(program)
	if err != nil {
		return "", err
	}
	program = filepath.Join(dir, "true")
	// A program cannot be started while a process has it open for writing, such as one that is being created.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	return program, os.WriteFile(program, text, 0o755)
}

// openToAll reports whether all users can enter a folder.
func openToAll(dir string) bool {
	dir, err := filepath.EvalSymlinks(dir)
	for err == nil {
		info, failed := os.Stat(dir)
		if failed != nil || info.Mode()&0o001 == 0 {
			return false
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return true
		}
		dir = parent
	}
	return false
}
