// Package computer runs the go command, and recognises its errors that the computer causes, such as a full disk, so
// that they are not mistaken for errors in a student's code. It also defines the flags with which all tests are built,
// explains long compilations, names the tested version of Go, and tells students how to switch to it.
//
// The program lab uses this package before anything else is compiled, and when the rest of the course doesn't compile,
// so it imports little.
package computer

import (
	"embed"
	"errors"
	"path/filepath"
	"strings"
)

// Source holds the files of this package that can affect the result of a run. The grader hashes them into its version.
//
//go:embed cache.go fault.go flags.go gocommand.go
var Source embed.FS

// A kind is a class of faults that share the same advice.
type kind struct {
	texts  [][]string // alternatives; each lists lower-case substrings that a line must contain in order
	advice string
}

var kinds = []kind{
	{
		texts: alternatives("no space left on device", "disk quota exceeded", "not enough space on the disk",
			"file too large", "signal: file size limit exceeded"),
		advice: "The disk is full, or you have exceeded your quota. Delete any files you don't need. You can also " +
			"run go clean -cache to clear Go's build cache.",
	},
	{
		texts: alternatives("cannot allocate memory", "signal: killed", "out of memory",
			"resource temporarily unavailable", "too many open files", "failed to create new os thread",
			"pthread_create failed", "fatal error: failed to reserve", "fatal error: runtime: cannot ",
			"failed to map segment"),
		advice: "This computer is running out of memory. Close other programs and try again.",
	},
	{
		texts: alternatives("signal: terminated", "signal: hangup", "signal: interrupt", "signal: bus error",
			"signal: segmentation fault", "signal: aborted", "signal: illegal instruction"),
		advice: "Something on this computer stopped the compiler. Try again.",
	},
	{
		texts: refused("fork/exec"),
		advice: "Programs are not allowed to run from this folder. Copy the course to another folder. To move Go's " +
			"temporary files, set the GOTMPDIR environment variable.",
	},
	{
		texts: append(
			alternatives("read-only file system", "failed to initialize build cache", "build cache is required"),
			refused("open", "mkdir", "write", "rename", "remove", "unlinkat", "lstat", "stat", "creating")...),
		advice: "You don't have access to this file or folder. Copy the course to a folder that you own. To move " +
			"Go's own files, set the GOCACHE and GOTMPDIR environment variables.",
	},
	{
		texts: alternatives("input/output error", "stale file handle", "stale nfs file handle",
			"structure needs cleaning"),
		advice: "The disk or network folder is not working properly. Try again, or copy the course to another folder.",
	},
}

// alternatives returns texts that each consist of one part.
func alternatives(texts ...string) (all [][]string) {
	for _, text := range texts {
		all = append(all, []string{text})
	}
	return all
}

// refused returns the texts of operations that are not permitted.
func refused(operations ...string) (all [][]string) {
	for _, operation := range operations {
		for _, reason := range []string{"permission denied", "operation not permitted", "access is denied"} {
			all = append(all, []string{operation + " ", ": " + reason})
		}
	}
	return all
}

// matches reports whether a line contains one of the texts. Text from a program would be in quotes.
func (k *kind) matches(line string) bool {
	line = strings.ToLower(line)
	quotes := strings.IndexAny(line, "\"`")
next:
	for _, parts := range k.texts {
		rest := line
		if quotes >= 0 && !strings.Contains(line[:quotes], parts[0]) {
			continue
		}
		for _, part := range parts {
			_, after, found := strings.Cut(rest, part)
			if !found {
				continue next
			}
			rest = after
		}
		return true
	}
	return false
}

// isCompileError reports whether a line contains a position in a Go file, as the compiler's errors do.
func isCompileError(line string) bool {
	for {
		_, after, found := strings.Cut(line, ".go:")
		hasLineNumber := after != "" && '0' <= after[0] && after[0] <= '9'
		if !found || hasLineNumber {
			return found
		}
		line = after
	}
}

// find returns the line of a command's output that shows a fault of the computer, with its kind.
func find(output string) (line string, of kind) {
	lines := strings.Split(output, "\n")
	for i, line := range lines {
		if showsDamagedCache(line) {
			return strings.TrimSpace(line), damagedCache
		}
		if isCompileError(line) {
			lines = lines[:i] // errors of the compiler can quote the program
			break
		}
	}
	for _, k := range kinds {
		for _, line := range lines {
			if k.matches(line) {
				return strings.TrimSpace(line), k
			}
		}
	}
	return "", kind{}
}

// Fault returns the line of a command's output that shows a fault of the computer, or "".
func Fault(output string) string {
	line, _ := find(output)
	return line
}

// ShowsCode reports whether the output of a command names a position in a Go file, as a compiler error or a panic does.
// Otherwise the failure is not known to be the student's.
func ShowsCode(output string) bool { return isCompileError(output) }

// BuildError returns the error for a build of a folder that has failed with this output. how may continue the
// sentence "The folder does not compile". The error blames the code only if the output shows it. If the output
// shows none of the student's files, the error also points out an untested version of Go.
func BuildError(folder, how, output string) error {
	err := buildError(folder, how, withoutModuleAdvice(output))
	if showsLabFile(output, folder) {
		return err
	}
	return ExplainUntested(err)
}

// withoutModuleAdvice replaces Go's advice to add a module that a lab's code imports, because the grader would still
// refuse the import. Students' own tests and projects may use any module.
func withoutModuleAdvice(output string) string {
	lines := strings.Split(output, "\n")
	for i := 0; i+1 < len(lines); i++ {
		problem, _, hasAdvice := strings.Cut(lines[i], "; to add")
		file, _, _ := strings.Cut(problem, ".go:")
		isSubmitted := isLab(filepath.Base(filepath.Dir(file))) && !strings.HasSuffix(file, "_test")
		if hasAdvice && isSubmitted && strings.HasPrefix(lines[i+1], "\tgo ") {
			lines[i] = problem
			lines[i+1] = "\tThe grader doesn't allow other modules, so change or remove this import."
		}
	}
	return strings.Join(lines, "\n")
}

func isLab(folder string) bool {
	matches, _ := filepath.Match("lab[0-9]*", folder) // the pattern is valid
	return matches
}

// showsLabFile reports whether the output of a build names a position in a file that is directly in the folder that
// was built, or in a lab's folder.
func showsLabFile(output, folder string) bool {
	for line := range strings.Lines(output) {
		file, _, _ := strings.Cut(line, ".go:")
		dir := filepath.Base(filepath.Dir(file))
		if isCompileError(line) && (isLab(dir) || dir == "." || dir == filepath.Base(folder)) {
			return true
		}
	}
	return false
}

func buildError(folder, how, output string) error {
	if isToolCrash(output) {
		return errors.New(output + "\n" + crashAdvice(folder, output))
	}
	if ShowsCode(output) {
		return errors.New(strings.TrimSpace(folder+" does not compile "+how) + ":\n" + output)
	}
	return errors.New("Go could not build " + folder + ", but the error does not point to a line in your code:\n" +
		output + "\nUnless this message is " +
		"about your files, the cause is something on this computer, such as a virus scanner.")
}

// Explain returns an error that names the fault of the computer in err, such as the output of a command, and
// what to do. If there is no such fault, it returns err.
func Explain(err error) error {
	line, of := find(err.Error())
	if line == "" {
		return err
	}
	return errors.New("this is a problem with the computer, not with your code: " + line + "\n" + of.advice)
}
