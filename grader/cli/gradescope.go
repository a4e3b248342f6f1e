package cli

import (
	"archive/zip"
	"bytes"
	"context"
	"embed"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"text/template"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner"
	"distlabs/grader/skip"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// An autograder for Gradescope is a .zip with two scripts: setup.sh prepares an image, and
// run_autograder grades one submission in a container of this image. The .zip also contains
// the compiled grader, because such a container has only half a processor, 768 MB of memory
// and ten minutes, and the parts of the course that are compiled with a submission.
//
//go:embed autograder
var autograderFiles embed.FS

type gradescopeCommand struct {
	Lab   string   `required:"" placeholder:"LAB" help:"${lab}"`
	Parts []string `placeholder:"PART" help:"The assignment's parts (default: all in use)."`
	// Ten runs of lab 5, which may run on two Rafts, fit into the budget with half a processor.
	Runs int    `default:"10" placeholder:"N" help:"How many times to run each test."`
	Race bool   `help:"Also run every seed under the race detector."`
	Salt string `default:"distlabs" env:"GRADER_SALT" placeholder:"SALT" help:"The salt (default: see above)."`
	Out  string `short:"o" placeholder:"FILE" help:"The .zip to write (default: out/gradescope-LAB[-PARTS].zip)."`

	Budget time.Duration `default:"9m" placeholder:"DURATION" help:"The time limit for one submission."`
}

func (*gradescopeCommand) Help() string {
	return `Upload the .zip as the autograder for a programming assignment. Ten runs finish within ten minutes on half a
processor. Set -budget to one minute less than the assignment's timeout.

The default salt is derived from grader/course.salt or GRADER_SALT, which never leaves this computer.`
}

// Run writes the .zip.
func (g *gradescopeCommand) Run(ctx context.Context, course *runner.Course) error {
	lab, err := grading.Lab(course, g.Lab, g.Parts, g.Race)
	if err != nil {
		return err
	}
	if g.Out == "" {
		g.Out = filepath.Join("out", strings.Join(append([]string{"gradescope", lab.Dir}, g.Parts...), "-")+".zip")
	}
	if err := checkReplaceable(g.Out, "an autograder", isAutograder); err != nil {
		return err
	}
	files, err := filesOfAutograder(course, lab, g)
	if err == nil {
		files["grader"], err = compileGrader(ctx, course)
	}
	if err == nil {
		err = disk.Create(g.Out, func(w io.Writer) error { return disk.WriteZip(w, files, executable) })
	}
	if err == nil {
		fmt.Printf("%s: %s. Upload this file as the autograder for a programming assignment.\n", g.Out, lab.Says(g.Runs))
		warnAboutSplitLab(course, lab)
	}
	return err
}

// isAutograder reports whether a file is an autograder, or an unfinished .zip such as an interrupted command leaves.
func isAutograder(file []byte) bool {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return bytes.HasPrefix(file, []byte("PK\x03\x04"))
	}
	_, err = fs.Stat(archive, "run_autograder")
	return err == nil
}

// executable returns the mode of a file in the .zip: scripts and programs are executable.
func executable(_ string, text []byte) fs.FileMode {
	if bytes.HasPrefix(text, []byte("#!")) || bytes.HasPrefix(text, []byte("\x7fELF")) {
		return 0o755
	}
	return 0o644
}

func compileGrader(ctx context.Context, c *runner.Course) ([]byte, error) {
	defer computer.Compiling("the grader for Gradescope")()
	dir, err := os.MkdirTemp("", "grader-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	program := filepath.Join(dir, "grader")
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w",
		"-o", program, "./grader")
	cmd.Dir = c.Root
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH=amd64", "GOWORK=off")
	if out, err := cmd.CombinedOutput(); err != nil {
		return nil, goversion.ExplainToStaff(fmt.Errorf("compile the grader for Gradescope: %w\n%s", err, out))
	}
	return os.ReadFile(program)
}

// filesOfAutograder returns the files of the .zip, except the compiled grader.
func filesOfAutograder(c *runner.Course, lab *marks.Lab, g *gradescopeCommand) (map[string][]byte, error) {
	source, err := courseNow(c)
	if err != nil {
		return nil, err
	}
	files := make(map[string][]byte)
	for name, text := range source.Tree {
		if inAutograder(lab, name) {
			files["course/"+name] = text
		}
	}
	release, err := goRelease(runtime.Version())
	if err != nil {
		return nil, err
	}
	scripts, err := template.ParseFS(autograderFiles, "autograder/*")
	if err != nil {
		return nil, err
	}
	values := map[string]any{
		"Lab":    lab.Dir,
		"Labs":   lab.Dirs(),
		"Parts":  strings.Join(g.Parts, ","),
		"Runs":   g.Runs,
		"Race":   g.Race,
		"Salt":   format.Quote(g.Salt),
		"Budget": g.Budget,
		"Go":     release,
	}
	for _, t := range scripts.Templates() {
		var text bytes.Buffer
		if err := t.Execute(&text, values); err != nil {
			return nil, err
		}
		files[t.Name()] = text.Bytes()
	}
	return files, nil
}

// releasePrefix matches the release at the beginning of a version of Go. Distributions and
// experiments add text after a space or a hyphen.
var releasePrefix = regexp.MustCompile(`^go1(\.\d+)+((rc|beta)\d+)?`)

// goRelease returns the name under which a version of Go can be downloaded, such as go1.27.0.
func goRelease(version string) (string, error) {
	release := releasePrefix.FindString(version)
	if release == "" || strings.Contains(version, "devel") {
		return "", fmt.Errorf("this grader was compiled with Go %q, which is not a release that the autograder's "+
			"image can download: set GOTOOLCHAIN to a release, such as GOTOOLCHAIN=go1.27.0, and run the command "+
			"again", version)
	}
	return release, nil
}

// inAutograder reports whether the lab's autograder needs the named file of the course. It needs the framework, the
// settings, the stubs and public tests of all labs, and the lab's hidden tests. If the lab builds on other labs, it
// also needs their hidden tests and reference solutions. It must not contain the lab's own solution.
func inAutograder(lab *marks.Lab, name string) bool {
	dir := path.Dir(name)
	top, _, _ := strings.Cut(name, "/")
	switch {
	case path.Base(name) == skip.File || strings.Contains(name, "/testdata/"):
		return false
	case top == "labrpc" || top == "labgob":
		return !strings.HasSuffix(name, "_test.go")
	case top == "solutions":
		return slices.Contains(lab.On, path.Base(dir)) && path.Dir(dir) == top && path.Ext(name) == ".go"
	}
	hidden := path.Dir(dir) == "grader/hidden" && slices.Contains(lab.Dirs(), path.Base(dir))
	courseFile := slices.Contains([]string{"go.mod", "go.sum", "LICENSE", settings.File}, name)
	return strings.HasPrefix(name, "lab") || hidden || courseFile
}
