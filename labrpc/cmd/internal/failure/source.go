package failure

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"distlabs/labrpc/cmd/internal/run"
)

// sourceOf returns the place of a failed run in the test's source, and the paragraphs of the test's comment. Many tests
// consist of several runs, so the place is that of the run if it is known. Both results are empty unless the test is in
// the lab's folder, so they reveal nothing about a hidden test.
func sourceOf(o *run.Outcome) (place string, comment []string) {
	l := o.Job.Lab
	at, text, ok := findTest(l.Dir, o.Job.Test)
	if !ok {
		return "", nil
	}
	if text != "" {
		comment = strings.Split(text, "\n\n")
	}
	place = fmt.Sprintf("%s:%d", l.Shown(at.Filename), at.Line)
	if !o.IsRecorded {
		return place, comment
	}
	if file, line, _ := strings.Cut(o.Best.Place, ":"); file == filepath.Base(at.Filename) {
		place = l.Shown(at.Filename) + ":" + line
	}
	if _, subtest, isSubtest := strings.Cut(o.Best.Test, "/"); isSubtest {
		place += fmt.Sprintf(" (subtest %q)", subtest)
	} else if o.Best.Run > 1 {
		place += fmt.Sprintf(" (run %d of this test)", o.Best.Run)
	}
	return place, comment
}

// findTest returns the position and the comment of a test in a folder.
func findTest(dir, test string) (_ token.Position, comment string, ok bool) {
	entries, _ := os.ReadDir(dir) // then the test isn't found
	set := token.NewFileSet()
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		f, err := parser.ParseFile(set, filepath.Join(dir, e.Name()), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		for _, d := range f.Decls {
			if fn, is := d.(*ast.FuncDecl); is && fn.Recv == nil && fn.Name.Name == test {
				return set.Position(fn.Pos()), fn.Doc.Text(), true
			}
		}
	}
	return token.Position{}, "", false
}
