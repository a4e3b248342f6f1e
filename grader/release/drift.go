package release

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// Drift returns a message for each difference between what a lab's stubs and its reference
// solution export, and for each stub that the reference does not replace. The reference may add
// fields to structs, as students may.
func (c *Course) Drift(lab Lab) ([]string, error) {
	var found []string
	for _, name := range c.Tree.directly(lab.Dir) {
		if with := "solutions/" + name; isSource(name) && isStub(c.Tree[name]) && c.Tree[with] == nil {
			found = append(found, fmt.Sprintf("%s is a stub, but %s does not exist", name, with))
		}
	}
	stub, err := c.declarations(lab.Dir)
	if err != nil {
		return nil, err
	}
	reference, err := c.declarations("solutions/" + lab.Dir)
	if err != nil {
		return nil, err
	}
	all := maps.Clone(stub)
	maps.Copy(all, reference)
	indent := func(text string) string { return "    " + strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    ") }
	for _, name := range slices.Sorted(maps.Keys(all)) {
		have, want := stub[name], reference[name]
		switch {
		case want == "":
			found = append(found, fmt.Sprintf("%s: only the stub declares %s", lab.Dir, name))
		case have == "" && strings.HasPrefix(want, "field "):
		case have == "":
			found = append(found, fmt.Sprintf("%s: only the reference declares %s", lab.Dir, name))
		case have != want:
			found = append(found, fmt.Sprintf("%s: %s differs\nthe stub:\n%s\nthe reference:\n%s",
				lab.Dir, name, indent(have), indent(want)))
		}
	}
	return found, nil
}

// declarations returns the doc comment of a package and its exported declarations with their
// comments, by name.
func (c *Course) declarations(dir string) (map[string]string, error) {
	out := map[string]string{"the package": "\n"}
	for _, name := range c.Tree.directly(dir) {
		if !isSource(name) {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, c.Tree[name], parser.ParseComments)
		if err != nil {
			return nil, err
		}
		out["the package"] += file.Doc.Text()
		ast.FileExports(file)
		for _, decl := range file.Decls {
			var names []string
			var doc string
			switch d := decl.(type) {
			case *ast.FuncDecl:
				names = []string{d.Name.Name}
				doc = d.Doc.Text()
				if d.Recv != nil {
					receiver := strings.TrimPrefix(source(d.Recv.List[0].Type), "*")
					if !ast.IsExported(receiver) {
						continue
					}
					names[0] = receiver + "." + names[0]
				}
				d.Doc, d.Body = nil, nil
			case *ast.GenDecl:
				doc = d.Doc.Text()
				d.Doc = nil
				for _, spec := range d.Specs {
					switch s := spec.(type) {
					case *ast.TypeSpec:
						names = append(names, s.Name.Name)
						doc += s.Doc.Text()
						s.Doc, s.Comment = nil, nil
						if fields, ok := s.Type.(*ast.StructType); ok {
							for _, f := range fields.Fields.List {
								of := source(f.Type)
								for _, id := range f.Names {
									out[s.Name.Name+"."+id.Name] = "field " + of
								}
								if f.Names == nil {
									out[s.Name.Name+"."+of] = "field " + of
								}
							}
							fields.Fields.List = nil
							fields.Incomplete = false
						}
					case *ast.ValueSpec:
						for _, id := range s.Names {
							names = append(names, id.Name)
						}
						doc += s.Doc.Text()
						s.Doc, s.Comment = nil, nil
					}
				}
			}
			if len(names) > 0 {
				out[strings.Join(names, " ")] = doc + source(decl)
			}
		}
	}
	return out, nil
}

// source returns a node as gofmt writes it.
func source(n ast.Node) string {
	var out strings.Builder
	if err := format.Node(&out, token.NewFileSet(), n); err != nil {
		return err.Error()
	}
	return out.String()
}
