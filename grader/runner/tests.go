package runner

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/marks"
)

// Tests returns the source code of a lab's hidden and public tests, by test name.
func (c *Course) Tests(lab *marks.Lab) (map[string]marks.TestSource, error) {
	files, err := filepath.Glob(filepath.Join(c.Path(lab.Hidden()), "*_test.go"))
	if err != nil {
		return nil, err
	}
	public, err := c.PublicTests(lab)
	if err != nil {
		return nil, err
	}
	tests := make(map[string]marks.TestSource)
	for _, file := range append(files, public...) {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		set := token.NewFileSet()
		f, err := parser.ParseFile(set, file, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, d := range f.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || fn.Recv != nil || !strings.HasPrefix(fn.Name.Name, "Test") {
				continue
			}
			from := fn.Pos()
			if fn.Doc != nil {
				from = fn.Doc.Pos()
			}
			tests[fn.Name.Name] = marks.TestSource{
				Name:  fn.Name.Name,
				About: strings.Join(strings.Fields(fn.Doc.Text()), " "),
				Text:  string(text[set.Position(from).Offset:set.Position(fn.End()).Offset]),
				File:  filepath.Base(file),
			}
		}
	}
	return tests, nil
}
