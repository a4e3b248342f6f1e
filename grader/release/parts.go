package release

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/imports"

	"distlabs/grader/marks"
	"distlabs/labrpc/course"
)

// chooseTests removes the public tests of unreleased parts, the tests that the course has dropped, and the
// examples of own tests that a complete solution would fail. The stubs of all parts are released at once, because a
// later release does not change them.
func (r *Release) chooseTests() error {
	for _, lab := range r.labs {
		dropped := slices.DeleteFunc(r.course.Settings.Lab(lab.Dir).Dropped(), r.refersTo)
		for _, name := range r.Files.directly(lab.Dir) {
			keepsPart := r.isTested
			if path.Base(name) == marks.OwnTests {
				keepsPart = r.isBegun
			}
			remove := func(test string) bool {
				part := course.PartOf(lab.Dir, test)
				return part != "" && !keepsPart(part) || slices.Contains(dropped, test)
			}
			declares := func(m [][]byte) bool { return remove(string(m[1])) }
			if isSource(name) || !slices.ContainsFunc(testFunction.FindAllSubmatch(r.Files[name], -1), declares) {
				continue
			}
			text, empty, err := withoutTests(r.Files[name], remove)
			if err != nil {
				return fmt.Errorf("the public tests in %s: %w", name, err)
			}
			r.Files[name] = text
			isLinked := path.Base(name) == course.FurtherTests // from the lab's handout
			if empty && !owned(lab, name) && !isLinked {
				delete(r.Files, name)
			}
		}
	}
	return nil
}

// refersTo reports whether a page or other code of the release needs a public test.
func (r *Release) refersTo(test string) bool {
	inPage := regexp.MustCompile(`\b` + regexp.QuoteMeta(test) + `\b`)
	inCode := regexp.MustCompile(`\b` + regexp.QuoteMeta(test) + `(?:[,)]|\(t\))`)
	usesTest := func(command [][]byte) bool {
		return inPage.Match(r.course.Tree[fmt.Sprintf("%s/schedules/%s.json", command[1], command[2])])
	}
	for name, text := range r.Files {
		isPage := path.Ext(name) == ".md"
		if isPage && slices.ContainsFunc(playedSchedule.FindAllSubmatch(text, -1), usesTest) {
			return true
		}
		if !bytes.Contains(text, []byte(test)) { // much faster than the patterns
			continue
		}
		if isPage && inPage.Match(text) || strings.HasSuffix(name, "_test.go") && inCode.Match(text) {
			return true
		}
	}
	return false
}

// playedSchedule matches a command that plays a schedule, with the lab and the schedule's name.
var playedSchedule = regexp.MustCompile(`lab debug (lab[\w-]+) ([\w-]+)`)

// withoutTests removes tests from a file, with their comments and with the imports that only they use. The result is
// empty if nothing else is declared in the file.
func withoutTests(text []byte, remove func(test string) bool) (left []byte, empty bool, err error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "", text, parser.ParseComments)
	if err != nil {
		return nil, false, err
	}
	kept := false
	left = text
	for _, decl := range slices.Backward(file.Decls) { // from the end, so that offsets remain valid
		if d, ok := decl.(*ast.GenDecl); ok && d.Tok == token.IMPORT {
			continue
		}
		f, ok := decl.(*ast.FuncDecl)
		if ok && f.Recv == nil && strings.HasPrefix(f.Name.Name, "Test") && remove(f.Name.Name) {
			begin := f.Pos()
			if f.Doc != nil {
				begin = f.Doc.Pos()
			}
			left = slices.Concat(left[:fset.Position(begin).Offset], left[fset.Position(f.End()).Offset:])
			continue
		}
		kept = true
	}
	left, err = imports.Process("", left, nil)
	return left, !kept, err
}

// choosePrograms removes the omitted parts from the list that "lab cluster" offers. The first remaining part becomes
// the default.
func (r *Release) choosePrograms() error {
	for _, lab := range r.labs {
		name := lab.Dir + "/live/about.json"
		if r.Files[name] == nil {
			continue
		}
		var about map[string]any
		if err := json.Unmarshal(r.Files[name], &about); err != nil {
			return fmt.Errorf("read %s: %w", name, err)
		}
		all, _ := about["Parts"].([]any) // most labs have only one program
		parts := slices.DeleteFunc(slices.Clone(all), func(part any) bool { return r.lacks(fmt.Sprint(part)) })
		if len(parts) == 0 || len(parts) == len(all) {
			continue
		}
		about["Parts"] = parts
		text, err := json.MarshalIndent(about, "", "\t")
		if err != nil {
			return err
		}
		r.Files[name] = append(text, '\n')
	}
	return nil
}

// HasTest reports whether the release contains a public test.
func (r *Release) HasTest(lab, test string) bool {
	return slices.ContainsFunc(r.Files.directly(lab), func(name string) bool {
		return strings.Contains(string(r.Files[name]), "func "+test+"(")
	})
}
