package runner

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"go/version"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// The grader compiles a submission with its own go.mod and its own copies of the course's files. If the
// student has changed one of these files, the compiler's errors do not show the cause. This file finds such
// changes without compiling, so that a dry run reports them too.

// neededChanges returns a warning for each of the student's copies of a course file with changes that the code may need.
func (c *Course) neededChanges(tree *intake.Tree, sub *intake.Submission, lab *marks.Lab) (warnings []string) {
	copies := slices.Clone(tree.CourseFiles)
	for _, name := range slices.Sorted(maps.Keys(tree.Go)) {
		base := path.Base(name)
		for _, owner := range c.LabsOf(lab) {
			if owner.Dir == tree.Labs[path.Dir(name)] && owner.IsGiven(base) && source.IsStudentFile(base) {
				copies = append(copies, intake.CourseFile{Path: name, InCourse: path.Join(owner.Dir, base), Text: tree.Go[name]})
			}
		}
	}
	var used map[string]bool
	for _, copied := range copies {
		original, _ := os.ReadFile(c.Path(copied.InCourse)) // a file that the student has added has no original
		if intake.SameText(copied.Text, original) {
			continue
		}
		if copied.InCourse == intake.ModuleFile {
			warnings = append(warnings, newerVersion(copied, original)...)
			continue
		}
		if used == nil {
			used = identifiersIn(sub.Files)
		}
		names := slices.DeleteFunc(c.changedNames(copied), func(name string) bool {
			return !used[name[strings.LastIndexByte(name, '.')+1:]]
		})
		if len(names) == 0 || c.inHistory(copied.Text) {
			continue
		}
		const text = "%s adds or changes %s, which the submitted code uses. " +
			"The grader ignores this file and uses the course's version of the package, " +
			"so code that relies on the change will not compile"
		warnings = append(warnings, fmt.Sprintf(text, copied.Path, strings.Join(names[:min(len(names), mostNames)], ", ")))
	}
	return warnings
}

// mostNames is the maximum number of changed names that a warning lists.
const mostNames = 5

// newerVersion returns a warning if a go.mod names a newer version of the language than the course's.
func newerVersion(copied intake.CourseFile, original []byte) []string {
	language := func(text []byte) string {
		file, err := modfile.ParseLax(intake.ModuleFile, text, nil)
		if err != nil || file.Go == nil {
			return ""
		}
		return version.Lang("go" + file.Go.Version)
	}
	theirs, ours := language(copied.Text), language(original)
	if ours == "" || version.Compare(theirs, ours) <= 0 {
		return nil
	}
	const text = "%s asks for %s, but the grader uses the course's go.mod, which specifies %s. " +
		"Code that needs the newer version will not compile"
	return []string{fmt.Sprintf(text, copied.Path, theirs, ours)}
}

// changedNames returns the names that a copy declares and that the course's package lacks, or declares with another type.
func (c *Course) changedNames(copied intake.CourseFile) (names []string) {
	originals, _ := goFiles(c.Path(path.Dir(copied.InCourse))) // a package that the student has added has no originals
	ours := make(map[declaration]bool)
	for name, text := range originals {
		if source.IsStudentFile(name) {
			for _, d := range declarationsIn(text) {
				ours[d] = true
			}
		}
	}
	inLabFolder := course.IsLab(path.Dir(copied.InCourse))
	for _, d := range declarationsIn(copied.Text) {
		visible := inLabFolder || token.IsExported(d.name[strings.LastIndexByte(d.name, '.')+1:])
		if visible && !ours[d] {
			names = append(names, d.name)
		}
	}
	return names
}

// A declaration describes a name at package level, a method or a field.
type declaration struct {
	name   string // "ApplyMsg.Command"
	typeOf string // as it is written; "struct" for a struct, whose fields are declarations of their own
}

// declarationsIn returns the declarations of a file, up to a syntax error.
func declarationsIn(text []byte) (all []declaration) {
	file, _ := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if file == nil {
		return nil
	}
	addFields := func(owner string, fields *ast.FieldList) {
		for _, field := range fields.List {
			for _, name := range field.Names {
				all = append(all, declaration{owner + "." + name.Name, types.ExprString(field.Type)})
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			all = append(all, declaration{source.FuncName(n), types.ExprString(n.Type)})
		case *ast.ValueSpec:
			for _, name := range n.Names {
				all = append(all, declaration{name: name.Name})
			}
		case *ast.TypeSpec:
			typeOf := types.ExprString(n.Type)
			switch t := n.Type.(type) {
			case *ast.StructType:
				typeOf = "struct"
				addFields(n.Name.Name, t.Fields)
			case *ast.InterfaceType:
				addFields(n.Name.Name, t.Methods)
			}
			all = append(all, declaration{n.Name.Name, typeOf})
		}
		return false
	})
	return all
}

// identifiersIn returns the identifiers in some Go files.
func identifiersIn(files map[string][]byte) map[string]bool {
	names := make(map[string]bool)
	for _, text := range files {
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, 0)
		for _, kind, name := s.Scan(); kind != token.EOF; _, kind, name = s.Scan() {
			if kind == token.IDENT {
				names[name] = true
			}
		}
	}
	return names
}
