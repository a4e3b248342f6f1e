package sandbox

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// below returns a process and its descendants, parents first. Without a /proc, it returns only the
// process. Processes that end meanwhile are left out.
func below(pid int) []int {
	all := []int{pid}
	for i := 0; i < len(all); i++ {
		tasks := fmt.Sprintf("/proc/%d/task/", all[i])
		threads, _ := os.ReadDir(tasks)
		for _, thread := range threads {
			text, _ := os.ReadFile(tasks + thread.Name() + "/children")
			for child := range strings.FieldsSeq(string(text)) {
				if n, err := strconv.Atoi(child); err == nil {
					all = append(all, n)
				}
			}
		}
	}
	return all
}

// useBelow returns the resident bytes and the processor time of a process and its descendants. Memory
// that two of them share counts twice. Without a /proc, it returns zeros.
func useBelow(pid int) (resident int64, processor time.Duration) {
	const tick = time.Second / 100 // on all architectures that Go supports
	for _, p := range below(pid) {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p))
		// The name of the program is in parentheses, and can contain any character.
		fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
		number := func(field int) int64 { // as proc_pid_stat(5) counts the fields
			if field-3 >= len(fields) {
				return 0
			}
			n, _ := strconv.ParseInt(fields[field-3], 10, 64)
			return n
		}
		resident += number(24) * int64(os.Getpagesize())
		// The last two are of children that have ended.
		processor += time.Duration(number(14)+number(15)+number(16)+number(17)) * tick
	}
	return resident, processor
}

// fits reports whether a folder contains at most the given number of bytes, and at most 10,000 files and folders.
func fits(dir string, bytes int64) bool {
	count := 0
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error {
		if err != nil {
			return nil // it was removed
		}
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() {
			bytes -= info.Size()
		}
		if count++; count > 10_000 || bytes < 0 {
			return fs.SkipAll
		}
		return nil
	})
	return count <= 10_000 && bytes >= 0
}

// Sweep removes everything except regular files and folders from dir. Otherwise a symbolic link could lead
// the grader to read a file outside dir.
func Sweep(dir string) error {
	return filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() && !e.Type().IsRegular() {
			return os.Remove(path)
		}
		return err
	})
}
