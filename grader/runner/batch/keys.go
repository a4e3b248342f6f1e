package batch

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"go/scanner"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/computer"
)

// The outcome of a run is stored under a hash of everything that it can depend on:
//
//   - the submission's files, and the files of the course that are compiled with them;
//   - the toolchain;
//   - the grader's code for building, running and checking, and the packages that it imports, without comments;
//   - the lab and the test without their points and titles, and the number of the run.
//
// So no run is executed twice, and a change repeats only the affected runs.

// keyOf returns the hash of some values.
func keyOf(values ...any) string {
	sum := sha256.Sum256(toJSON(values))
	return hex.EncodeToString(sum[:])
}

// toJSON encodes v. It panics if v cannot be encoded as JSON.
func toJSON(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return text
}

// Version is a hash of the grader's code that determines the outcome of a run. Only workers
// of the same version share a queue. It is computed when it is first needed, because the grader
// is also the program that starts each run in its sandbox.
var Version = sync.OnceValue(func() string {
	var texts []string
	for _, source := range []embed.FS{runner.Source, sandbox.Source, computer.Source, stack.Source} {
		err := fs.WalkDir(source, ".", func(name string, e fs.DirEntry, err error) error {
			if err != nil || e.IsDir() || strings.HasSuffix(name, "_test.go") {
				return err
			}
			text, err := source.ReadFile(name)
			texts = append(texts, name, codeOf(text))
			return err
		})
		if err != nil {
			panic(err) // embedded files can be read
		}
	}
	return keyOf(texts)
})

// codeOf returns the tokens of a Go file, without comments except directives such as //go:build.
func codeOf(text []byte) string {
	var code strings.Builder
	var scan scanner.Scanner
	scan.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, scanner.ScanComments)
	for {
		_, kind, literal := scan.Scan()
		switch {
		case kind == token.EOF:
			return code.String()
		case kind != token.COMMENT || strings.HasPrefix(literal, "//go:"):
			fmt.Fprintln(&code, kind, literal)
		}
	}
}

// sources are the files that are compiled with a submission: the hidden suite, the packages
// that it imports or that a submission may import, and the stubs.
type sources struct {
	sum   string            // a hash, with the toolchain and the packages that package runner imports
	texts map[string]string // by absolute path; "" for a missing file

	version string // the version of Go
}

// changed returns the path of a file that has changed since it was read, or "".
func (s *sources) changed() string {
	for path, text := range s.texts {
		if now, err := os.ReadFile(path); string(now) != text || err != nil && !disk.Missing(err) {
			return path
		}
	}
	return ""
}

func sourcesOf(ctx context.Context, c *runner.Course, lab *marks.Lab) (*sources, error) {
	goCommand := func(args ...string) (string, error) {
		out, err := c.Go(ctx, args...).Output()
		if exit := new(exec.ExitError); errors.As(err, &exit) {
			err = fmt.Errorf("%w\n%s", err, exit.Stderr)
		}
		if err != nil {
			err = fmt.Errorf("go %s: %w", args[0], err)
		}
		return string(out), err
	}
	toolchain, err := goCommand("env",
		"GOVERSION", "GOOS", "GOARCH", "GOAMD64", "GOARM64", "GOEXPERIMENT", "CC", "CGO_CFLAGS", "CGO_LDFLAGS")
	if err != nil {
		return nil, err
	}
	const format = `{{if .Module}}{{if .Module.Main}}{{$dir := slice .Dir (len .Module.Dir)}}` +
		`{{range .GoFiles}}{{$dir}}|{{.}}{{"\n"}}{{end}}{{range .CgoFiles}}{{$dir}}|{{.}}{{"\n"}}{{end}}` +
		`{{range .SFiles}}{{$dir}}|{{.}}{{"\n"}}{{end}}{{range .EmbedFiles}}{{$dir}}|{{.}}{{"\n"}}{{end}}{{end}}{{end}}`
	args := []string{"list", runner.Tag, "-deps", "-test", "-f", format, "./" + lab.Hidden()}
	for _, dir := range lab.Dirs() {
		args = append(args, "./"+dir+"/...")
	}
	plain, err := goCommand(args...)
	if err != nil {
		return nil, err
	}
	race, err := goCommand(slices.Insert(args, 1, "-race")...) // the standard library has different files
	if err != nil {
		return nil, err
	}
	paths := map[string]bool{c.Path("go.mod"): true, c.Path("go.sum"): true}
	for line := range strings.Lines(plain + race) {
		dir, name, _ := strings.Cut(strings.TrimSpace(line), "|")
		if name != "" && !filepath.IsAbs(name) { // the go command's own files are in its cache
			paths[filepath.Join(c.Root, dir, name)] = true
		}
	}
	s := &sources{texts: make(map[string]string)}
	s.version, _, _ = strings.Cut(toolchain, "\n")
	imported, err := importedCode(runner.Source, c.Root)
	if err != nil {
		return nil, fmt.Errorf("read the packages that build and check submissions: %w", err)
	}
	hashed := []string{toolchain, c.Main, keyOf(imported)}
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		text, err := os.ReadFile(path)
		if err != nil && !disk.Missing(err) {
			return nil, err
		}
		s.texts[path] = string(text)
		hashed = append(hashed, c.Shorten(path), string(text))
	}
	s.sum = keyOf(hashed)
	return s, nil
}

// suiteKey returns the key of a submission with the lab's hidden suite. lab.On must list only the labs for
// which the student's files are used.
func suiteKey(c *runner.Course, sources string, lab *marks.Lab, on marks.Base, sub *intake.Submission) string {
	var labs []any
	for _, l := range c.LabsOf(lab) {
		labs = append(labs, []any{l.Dir, l.Package, l.Given, l.Limits, l.On})
	}
	return keyOf(Version(), sources, on, c.Sandbox != nil, labs, sub.Files, slices.Sorted(slices.Values(sub.Deleted)))
}

// runKey returns the key of one run of a suite.
func runKey(suite string, test marks.Test, config marks.RunConfig) string {
	return keyOf(suite, test.Name, test.Plain, config)
}
