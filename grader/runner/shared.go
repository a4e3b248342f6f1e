package runner

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/labrpc/source"
)

// Building a suite takes more processor time than its runs. Solutions that differ from the reference only in
// the bodies of functions, and in further fields, can share a binary: a function that differs contains all of
// its bodies, and an environment variable chooses one.
//
//	func (c *Counter) Add(n int) {
//		if graderSolution == "adds-one" {
//			c.sum++
//			return
//		}
//		c.sum += n
//	}

// solutionVariable is the environment variable that chooses the solution.
const solutionVariable = "GRADER_SOLUTION"

// BuildShared returns a suite that contains the base solution and all other solutions that can share its
// binary, and the names of those solutions. dir must be the absolute path of an empty folder.
func (c *Course) BuildShared(
	lab *marks.Lab, base map[string][]byte, solutions map[string]map[string][]byte, suite, dir string,
) (*Suite, []string, error) {
	merged := make(map[string]*mergedFile)
	for name, text := range base {
		file, err := parseSource(text)
		if err != nil {
			return nil, nil, fmt.Errorf("%s: %w", name, err)
		}
		merged[name] = newMergedFile(file)
	}
	var shared []string
	for _, solution := range slices.Sorted(maps.Keys(solutions)) {
		if addSolution(merged, solution, solutions[solution]) {
			shared = append(shared, solution)
		}
	}
	files := make(map[string][]byte)
	for name, file := range merged {
		place, err := lab.Place(name)
		if err != nil {
			return nil, nil, err
		}
		files[name] = file.source(c.Path(place))
	}
	for _, owner := range c.LabsOf(lab) {
		const text = "package %s\n\nimport \"os\"\n\nvar graderSolution = os.Getenv(%q)\n"
		files[lab.Named(owner, "grader_solution.go")] = fmt.Appendf(nil, text, owner.Package, solutionVariable)
	}
	s, err := c.Build(lab, intake.Of("shared", files), suite, dir)
	return s, shared, err
}

// Solution returns a copy of the suite that runs one of the solutions in its shared binary. Its runs leave
// their files in dir.
func (s *Suite) Solution(name, dir string) *Suite { return s.With(solutionVariable, name, dir) }

// With returns a copy of the suite with an environment variable that selects one of several programs in its
// binary. Its runs leave their files in dir.
func (s *Suite) With(variable, value, dir string) *Suite {
	one := *s
	one.selected = variable + "=" + value
	one.files = filepath.Join(dir, "run")
	return &one
}

// A sourceFile is a parsed Go file.
type sourceFile struct {
	text      []byte
	start     token.Pos
	header    token.Pos // the end of the package clause
	imports   []string
	outline   []string                 // the other declarations, without the bodies of functions and of private structs
	functions map[string]*ast.FuncDecl // by FuncName
	structs   map[string]*privateStruct
}

func parseSource(text []byte) (*sourceFile, error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	f := &sourceFile{
		text:      text,
		start:     file.FileStart,
		header:    file.Name.End(),
		functions: make(map[string]*ast.FuncDecl),
		structs:   make(map[string]*privateStruct),
	}
	for _, spec := range file.Imports {
		f.imports = append(f.imports, f.between(spec.Pos(), spec.End()))
	}
	for _, decl := range file.Decls {
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			continue
		}
		if name, s := privateStructOf(decl); s != nil {
			f.structs[name] = s
			f.outline = append(f.outline, name)
			continue
		}
		if d, ok := decl.(*ast.FuncDecl); ok && canHaveSeveralBodies(d) {
			f.functions[source.FuncName(d)] = d
			signature := *d
			signature.Body = nil
			decl = &signature
		}
		var b bytes.Buffer
		if err := printer.Fprint(&b, token.NewFileSet(), decl); err != nil {
			return nil, err
		}
		f.outline = append(f.outline, b.String())
	}
	return f, nil
}

// canHaveSeveralBodies reports whether a function can hold the bodies of several solutions.
func canHaveSeveralBodies(f *ast.FuncDecl) bool {
	return f.Name.Name != "init" && !hasLabel(f) && !returnsRedeclared(f)
}

// hasLabel reports whether a function has a label. Two bodies with the same label
// cannot be in one function.
func hasLabel(f *ast.FuncDecl) (found bool) {
	ast.Inspect(f, func(n ast.Node) bool {
		_, label := n.(*ast.LabeledStmt)
		found = found || label
		return !found
	})
	return found
}

// resultNames returns the names of a function's results.
func resultNames(f *ast.FuncDecl) (names []string) {
	if f.Type.Results == nil {
		return nil
	}
	for _, field := range f.Type.Results.List {
		for _, name := range field.Names {
			if name.Name != "_" {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// returnsRedeclared reports whether a function has a return without values, and assigns a result with :=. In a block of
// its own, this declares another variable, and the compiler refuses the return.
func returnsRedeclared(f *ast.FuncDecl) bool {
	names := resultNames(f)
	if len(names) == 0 || f.Body == nil {
		return false
	}
	isResult := func(e ast.Expr) bool { return slices.Contains(names, e.(*ast.Ident).Name) }
	var redeclared, returns bool
	for _, st := range f.Body.List {
		if define, ok := st.(*ast.AssignStmt); ok && define.Tok == token.DEFINE {
			redeclared = redeclared || slices.ContainsFunc(define.Lhs, isResult)
		}
	}
	ast.Inspect(f.Body, func(n ast.Node) bool {
		st, ok := n.(*ast.ReturnStmt)
		returns = returns || ok && len(st.Results) == 0
		return true
	})
	return redeclared && returns
}

func (f *sourceFile) between(from, to token.Pos) string {
	return string(f.text[from-f.start : to-f.start])
}

// body returns the text between the braces of a function, and the line where it begins.
func (f *sourceFile) body(function string) (text string, line int) {
	body := f.functions[function].Body
	line = 1 + strings.Count(f.between(f.start, body.Lbrace), "\n")
	return f.between(body.Lbrace+1, body.Rbrace), line
}

// A mergedFile is a file of the base solution with function bodies and fields of others.
type mergedFile struct {
	*sourceFile
	newImports []string
	newFields  map[string][]field     // by struct
	others     map[string][]otherBody // by function
}

func newMergedFile(base *sourceFile) *mergedFile {
	return &mergedFile{sourceFile: base, newFields: make(map[string][]field), others: make(map[string][]otherBody)}
}

type otherBody struct {
	solution, text string
	line           int
}

// addSolution adds a solution to the merged files. It returns false if the solution
// differs from the base in more than the bodies of functions and further fields.
func addSolution(merged map[string]*mergedFile, solution string, files map[string][]byte) bool {
	if len(files) != len(merged) {
		return false
	}
	parsed := make(map[string]*sourceFile)
	fields := make(map[*privateStruct][]field)
	for name, text := range files {
		to := merged[name]
		if to != nil && bytes.Equal(text, to.text) {
			continue
		}
		file, err := parseSource(text)
		if err != nil || to == nil || !slices.Equal(file.outline, to.outline) {
			return false
		}
		for typ, s := range file.structs {
			var ok bool
			if fields[s], ok = s.moreFields(to.structs[typ], to.newFields[typ]); !ok {
				return false
			}
		}
		parsed[name] = file
	}
	for name, file := range parsed {
		to := merged[name]
		for typ, s := range file.structs {
			to.newFields[typ] = fields[s]
		}
		for _, spec := range file.imports {
			if !slices.Contains(to.imports, spec) && !slices.Contains(to.newImports, spec) {
				to.newImports = append(to.newImports, spec)
			}
		}
		for function := range file.functions {
			text, line := file.body(function)
			if base, _ := to.body(function); text != base {
				to.others[function] = append(to.others[function], otherBody{
					solution: solution,
					text:     text,
					line:     line,
				})
			}
		}
	}
	return true
}

// source returns the text of the file, whose place in the course is path. Line
// directives give each statement the position that it has in its own solution.
func (f *mergedFile) source(path string) []byte {
	inserted := make(map[token.Pos]string)
	for _, spec := range f.newImports {
		inserted[f.header] += "; import " + spec
	}
	for typ, fields := range f.newFields {
		inserted[f.structs[typ].Fields.Opening+1] = declare(fields)
	}
	for function := range f.others {
		inserted[f.functions[function].Body.Lbrace+1] = f.otherBodies(function, path)
	}
	text := fmt.Appendf(nil, "//line %s:1\n", path)
	written := f.start
	for _, at := range slices.Sorted(maps.Keys(inserted)) {
		text = append(text, f.between(written, at)+inserted[at]...)
		written = at
	}
	return append(text, f.text[written-f.start:]...)
}

// otherBodies returns the statements that precede the base's body of a function.
func (f *mergedFile) otherBodies(function, path string) string {
	decl := f.functions[function]
	end := "return\n}"
	if names := resultNames(decl); len(names) > 0 {
		// x, ok := f() may declare ok again in the new block, and not use it.
		end = strings.Repeat("_, ", len(names)-1) + "_ = " + strings.Join(names, ", ") + "\n}"
	} else if decl.Type.Results != nil {
		end = "}"
	}
	var b strings.Builder
	for _, other := range f.others[function] {
		fmt.Fprintf(&b, "\nif graderSolution == %q {\n//line %s:%d\n%s\n%s",
			other.solution, path, other.line, other.text, end)
	}
	_, line := f.body(function)
	fmt.Fprintf(&b, "\n//line %s:%d\n", path, line)
	return b.String()
}
