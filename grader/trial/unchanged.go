package trial

import (
	"bytes"
	"crypto/sha1"
	"encoding/hex"
	"fmt"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// Unchanged returns the paths of the submitted files that are the same as the stubs, and reports whether all
// submitted files of the lab itself are unchanged. Files without a place for the student's code, such as
// doc.go, do not count as stubs.
func (c *Course) Unchanged(sub *handin.Submission, lab *marks.Lab) (paths []string, all bool, err error) {
	stubs, err := c.Stubs(lab)
	for name, path := range sub.Paths {
		if source.MarkedParts(string(stubs[name])) != nil && handin.SameText(sub.Files[name], stubs[name]) {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	own := lab.FilesOf(lab, sub.Files)
	return paths, len(own) > 0 && unchanged(own, stubs), err
}

// unchanged reports whether all files of a lab are stubs.
func unchanged(files, stubs map[string][]byte) bool {
	for name, text := range files {
		if !handin.SameText(text, stubs[name]) {
			return false
		}
	}
	return true
}

// Unwritten returns the parts of the lab that the student has not begun: the functions that the stubs mark only for
// this part are unchanged, and the code uses none of the part's [course.Stubs.Calls]. If a part has neither, all the
// functions that it shares with other parts must be unchanged.
//
// The result decides how a part is reported, but never what it earns.
func (c *Course) Unwritten(sub *handin.Submission, lab *marks.Lab) (parts []string, err error) {
	stubs, err := c.Stubs(lab)
	if err != nil {
		return nil, err
	}
	written, ok := outlineOf(sub.Files)
	if !ok {
		return nil, nil // a syntax error hides which parts the student has begun
	}
	provided := c.outlineOfEarlierLabs(lab)
	refused := marks.RefusedIn(sub.LeftOut) != nil
	// Both maps record, by part, whether one of its functions was changed.
	ownChanged := make(map[string]bool)    // the functions that belong only to this part
	sharedChanged := make(map[string]bool) // the functions that belong to other parts too
	for name, text := range stubs {
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for f := range functionsOf(file) {
			key := functionKey(name, f)
			body, found := written.bodies[key]
			if ours, isProvided := provided.bodies[key]; isProvided && body == ours {
				body = bodyOf(f) // the student didn't write it
			}
			stubIsUsed := !found && !refused && slices.Contains(sub.StandIns, name)
			same := stubIsUsed || found && body == bodyOf(f)
			marked := PartsOf(file, f)
			changed := sharedChanged
			if len(marked) == 1 {
				changed = ownChanged
			}
			for _, part := range marked {
				changed[part] = changed[part] || !same
			}
		}
	}
	for _, part := range course.Find(lab.Dir).Stubs {
		for name := range strings.FieldsSeq(part.Calls) {
			if written.uses[name] || !refused { // a rejected file may have used the name
				ownChanged[part.Part] = ownChanged[part.Part] || written.uses[name]
			}
		}
	}
	for _, part := range lab.Parts {
		begun, has := ownChanged[part.Name]
		if !has {
			begun, has = sharedChanged[part.Name]
		}
		if has && !begun {
			parts = append(parts, part.Name)
		}
	}
	return parts, nil
}

// An outline holds what [Course.Unwritten] needs to know about a program.
type outline struct {
	bodies map[string]string // by functionKey
	uses   map[string]bool   // the methods and fields that are used in the lab's own folder
}

// outlineOf returns the outline of a submission's files, or false if they have a syntax error.
func outlineOf(files map[string][]byte) (outline, bool) {
	o := outline{bodies: make(map[string]string), uses: make(map[string]bool)}
	for name, text := range files {
		file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
		if err != nil {
			return outline{}, false
		}
		for f := range functionsOf(file) {
			o.bodies[functionKey(name, f)] = bodyOf(f)
		}
		for node := range ast.Preorder(file) {
			if use, ok := node.(*ast.SelectorExpr); ok && path.Dir(name) == "." {
				o.uses[use.Sel.Name] = true
			}
		}
	}
	return o, true
}

// outlineOfEarlierLabs returns the outline of our solutions to the labs that a lab builds on, which a submission may
// use. It is empty if this copy of the course lacks them.
func (c *Course) outlineOfEarlierLabs(lab *marks.Lab) outline {
	ours, err := c.OnReference(new(handin.Submission), lab)
	if err != nil {
		return outline{}
	}
	o, _ := outlineOf(ours.Files)
	return o
}

// functionKey identifies a function, even if it moves to another file in the same folder.
func functionKey(file string, f *ast.FuncDecl) string { return path.Dir(file) + source.FuncName(f) }

func functionsOf(file *ast.File) func(yield func(*ast.FuncDecl) bool) {
	return func(yield func(*ast.FuncDecl) bool) {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Body != nil && !yield(f) {
				return
			}
		}
	}
}

// bodyOf returns the statements of a function without comments, in the format of gofmt.
func bodyOf(f *ast.FuncDecl) string {
	var b strings.Builder
	for _, statement := range f.Body.List {
		_ = printer.Fprint(&b, token.NewFileSet(), statement) // a strings.Builder returns no error
		b.WriteByte('\n')
	}
	return b.String()
}

// PartsOf returns the parts that the "Your code here" comment in f names, or nil if f has no such comment.
func PartsOf(stub *ast.File, f *ast.FuncDecl) []string {
	for _, group := range stub.Comments {
		if f.Body == nil || group.Pos() < f.Body.Pos() || group.Pos() > f.Body.End() {
			continue
		}
		for _, comment := range group.List {
			if parts := source.MarkedParts(comment.Text); parts != nil {
				return parts
			}
		}
	}
	return nil
}

// ChangedTests returns the paths of submitted files with public tests that the student has changed. A file
// from an older release does not count as changed if the course's Git history contains that release.
func (c *Course) ChangedTests(sub *handin.Submission, lab *marks.Lab) (paths []string, err error) {
	for _, owner := range c.LabsOf(lab) {
		tests, err := c.PublicTests(owner)
		if err != nil {
			return nil, err
		}
		for _, test := range tests {
			text, err := os.ReadFile(test)
			if err != nil {
				return nil, err
			}
			for name, submitted := range sub.Excluded {
				dir := path.Base(path.Dir(name))
				inLab := dir == owner.Dir || owner.Dir == lab.Dir && !slices.Contains(lab.On, dir)
				sameFile := inLab && path.Base(name) == filepath.Base(test)
				if sameFile && !handin.SameText(submitted, text) && !c.inHistory(submitted) {
					paths = append(paths, name)
				}
			}
		}
	}
	slices.Sort(paths)
	return paths, nil
}

// inHistory reports whether the course's Git repository contains a file with this text.
func (c *Course) inHistory(text []byte) bool {
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	name := sha1.Sum(fmt.Appendf(nil, "blob %d\x00%s", len(text), text))
	return exec.Command("git", "-C", c.Root, "cat-file", "-e", hex.EncodeToString(name[:])).Run() == nil
}
