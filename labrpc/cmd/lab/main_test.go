package main

import (
	"bufio"
	"bytes"
	"os"
	"os/exec"
	"os/signal"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/tool/computer"
)

// mainSource is the source of a program that takes the place of lab-main.
const mainSource = `package main

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	if os.Args[1] == "wait" {
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
		fmt.Println("ready")
		fmt.Println(<-signals)
		os.Exit(4)
	}
	if os.Args[1] == "die" {
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
		time.Sleep(time.Minute)
	}
	fmt.Println("version 1 has the arguments", os.Args[1:])
	os.Exit(3)
}
`

// The command is compiled once, because each compilation takes about a second.
func TestLab(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	s := newStarter(t)
	for _, c := range []struct {
		name string
		test func(*testing.T, *starter)
	}{
		{"compiles once", compilesOnce},
		{"damaged program", damagedProgram},
		{"compile error", compileError},
		{"untested Go", untestedGo},
		{"full disk", fullDisk},
		{"signals", signals},
		{"signals while compiling", signalsWhileCompiling},
		{"symbolic link", symbolicLink},
	} {
		t.Run(c.name, func(t *testing.T) {
			s.t = t
			s.write("labrpc/cmd/lab-main/main.go", mainSource)
			c.test(t, s)
		})
	}
}

// A starter is this program in a small course, in which lab-main is mainSource.
type starter struct {
	t       *testing.T
	root    string
	program string
}

func newStarter(t *testing.T) *starter {
	s := &starter{t: t, root: t.TempDir()}
	s.write("go.mod", "module distlabs\n\ngo 1.27.0\n")
	s.write("go.sum", "")
	s.write("labgob/labgob.go", "package labgob\n")
	s.write("labrpc/cmd/lab/main.go", read(t, "main.go"))
	imported := []string{"tool/computer/*.go", "files/*.go", "internal/parent/*.go"}
	for _, pattern := range imported {
		sources, err := filepath.Glob(filepath.Join("..", "..", pattern))
		require.NoError(t, err)
		for _, file := range sources {
			if !strings.HasSuffix(file, "_test.go") {
				s.write("labrpc/"+path.Dir(pattern)+"/"+filepath.Base(file), read(t, file))
			}
		}
	}
	s.write("labrpc/cmd/lab-main/main.go", mainSource)
	s.program = filepath.Join(s.root, "lab")
	if runtime.GOOS == "windows" {
		s.program += ".exe"
	}
	build := exec.Command("go", "build", "-o", s.program, "./labrpc/cmd/lab")
	build.Dir = s.root
	out, err := build.CombinedOutput()
	require.NoError(t, err, string(out))
	return s
}

func read(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	return string(text)
}

// write writes a file of the course.
func (s *starter) write(name, text string) {
	path := filepath.Join(s.root, filepath.FromSlash(name))
	require.NoError(s.t, os.MkdirAll(filepath.Dir(path), 0o777))
	require.NoError(s.t, os.WriteFile(path, []byte(text), 0o666))
}

// run runs the program, and returns its exit status and output.
func (s *starter) run(args ...string) (status int, out, errs string) {
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(s.program, args...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	cmd.Run() // the exit status shows its error
	return cmd.ProcessState.ExitCode(), stdout.String(), stderr.String()
}

// programs returns the number of compiled programs that are kept.
func (s *starter) programs() int {
	kept, err := filepath.Glob(filepath.Join(s.root, "out", "bin", "*"))
	require.NoError(s.t, err)
	return len(kept)
}

// After a power cut, the compiled program may be truncated or full of zeros.
func damagedProgram(t *testing.T, s *starter) {
	s.run("test")
	for name, damage := range map[string]func(string) string{
		"truncated": func(program string) string { return program[:len(program)/4] },
		"zeros":     func(program string) string { return string(make([]byte, len(program))) },
	} {
		kept, err := filepath.Glob(filepath.Join(s.root, "out", "bin", "lab-main-*"))
		require.NoError(t, err)
		require.Len(t, kept, 1)
		s.write("out/bin/"+filepath.Base(kept[0]), damage(read(t, kept[0])))
		status, _, errs := s.run("test")
		require.Equal(t, 3, status, "%s: %s", name, errs)
	}
}

// lab-main is compiled once, and again after a change of its sources. It gets the arguments, and its exit
// status is that of the command.
func compilesOnce(t *testing.T, s *starter) {
	status, out, errs := s.run("test", "lab1 clocks")
	require.Equal(t, 3, status)
	require.Equal(t, "version 1 has the arguments [test lab1 clocks]\n", out)
	require.Contains(t, errs, "Go is compiling the course")

	_, out, errs = s.run("test")
	require.Equal(t, "version 1 has the arguments [test]\n", out)
	require.Empty(t, errs)

	s.write("labgob/labgob_test.go", "package labgob\n")
	s.write("labrpc/.DS_Store", "written by macOS")
	_, _, errs = s.run("test")
	require.Empty(t, errs, "these files are not part of the program")

	s.write("labrpc/cmd/lab-main/main.go", mainSource+"\n// A change.\n")
	_, _, errs = s.run("test")
	require.Contains(t, errs, "Go is compiling the course")
	require.Equal(t, 1, s.programs(), "the old program is removed")
}

// An error of the compiler is printed. The next start compiles again.
func compileError(t *testing.T, s *starter) {
	s.write("labrpc/cmd/lab-main/main.go", "package main\n\nfunc main() { undefined() }\n")
	status, _, errs := s.run("test")
	require.Equal(t, 2, status)
	require.Contains(t, errs, "main.go:3:15: undefined: undefined")
	require.Zero(t, s.programs())
	s.write("labrpc/cmd/lab-main/main.go", mainSource)
	status, _, _ = s.run("test")
	require.Equal(t, 3, status)
}

// If the computer causes an error, the message contains what to do. A command in the place of go reports that the disk is full.
func fullDisk(t *testing.T, s *starter) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	command := "#!/bin/sh\necho 'compile: writing output: write $WORK/b001/_pkg_.a: no space left on device' >&2\nexit 1\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte(command), 0o755))
	t.Setenv("PATH", dir)
	s.write("labrpc/cmd/lab-main/main.go", mainSource+"\n// Another change.\n")
	status, _, errs := s.run("test")
	require.Equal(t, 2, status)
	require.Contains(t, errs, "The disk is full")
	require.Zero(t, s.programs())
}

// lab-main gets the signals that would end the command, and the command waits for it.
func signals(t *testing.T, s *starter) {
	if runtime.GOOS == "windows" {
		t.Skip("a process cannot send these signals to another one")
	}
	status, _, errs := s.run("die")
	require.Equal(t, 2, status)
	require.Contains(t, errs, "signal: killed")

	for sent, want := range map[os.Signal]os.Signal{
		os.Interrupt:    os.Interrupt,
		syscall.SIGTERM: syscall.SIGTERM,
		syscall.SIGHUP:  syscall.SIGTERM,
	} {
		if signal.Ignored(sent) { // as under nohup
			continue
		}
		cmd := exec.Command(s.program, "wait")
		require.Equal(t, want.String(), answerTo(t, cmd, sent))
		require.Equal(t, 4, cmd.ProcessState.ExitCode())
	}

	goTool := exec.Command("sh", "-c", `"$0" wait; exit`, s.program)
	require.Equal(t, syscall.SIGTERM.String(), answerTo(t, goTool, os.Kill), "lab-main stops if only go is killed")
}

// If the course does not compile with an untested Go, the error shows how to switch.
func untestedGo(t *testing.T, s *starter) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	command := "#!/bin/sh\n[ $1 != env ] || exec echo $VERSION\necho 'labrpc/a.go:1:1: too old' >&2; exit 1\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte(command), 0o755))
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	s.write("labrpc/cmd/lab-main/main.go", mainSource+"\n// Not compiled yet.\n")
	for version, advises := range map[string]bool{"go1.99.0": true, computer.Tested: false} {
		t.Setenv("VERSION", version)
		status, _, errs := s.run("test")
		require.Equal(t, 2, status)
		require.Contains(t, errs, "too old")
		require.Equal(t, advises, strings.Contains(errs, "not been tested with "+version), errs)
		require.Equal(t, advises, strings.Contains(errs, "go env -w GOTOOLCHAIN="+computer.Tested), errs)
	}
}

// A signal cancels the compilation, and the command fails. A script that never finishes takes the place of go build.
func signalsWhileCompiling(t *testing.T, s *starter) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell and signals")
	}
	dir := t.TempDir()
	command := "#!/bin/sh\n[ \"$3\" != -v ] || exec sleep 120\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte(command), 0o755))
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	s.write("labrpc/cmd/lab-main/main.go", mainSource+"\n// Never compiled.\n")
	for _, sig := range []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGHUP} {
		if signal.Ignored(sig) {
			continue
		}
		cmd := exec.Command(s.program, "test")
		require.Equal(t, "lab: interrupted", answerTo(t, cmd, sig))
		require.Equal(t, 2, cmd.ProcessState.ExitCode())
		require.Zero(t, s.programs())
	}
}

// answerTo runs a command, sends it a signal after its first line of output, and returns the second line.
func answerTo(t *testing.T, cmd *exec.Cmd, sig os.Signal) string {
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(t, cmd.Start())
	late := time.AfterFunc(time.Minute, func() {
		cmd.Process.Kill()
		out.Close()
	})
	defer late.Stop()
	lines := bufio.NewScanner(out)
	require.True(t, lines.Scan())
	require.NoError(t, cmd.Process.Signal(sig))
	require.True(t, lines.Scan())
	cmd.Wait() // the exit status shows its error
	return lines.Text()
}

// Reaching the course through a symbolic link doesn't cause another compilation.
func symbolicLink(t *testing.T, s *starter) {
	link := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(s.root, link); err != nil {
		t.Skipf("can't create a symbolic link: %v", err)
	}
	direct, err := versionOf(s.root)
	require.NoError(t, err)
	linked, err := versionOf(link)
	require.NoError(t, err)
	require.Equal(t, direct, linked)
}
