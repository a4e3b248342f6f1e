package main

import (
	"errors"
	"go/ast"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// bonusRow matches a bonus part in the table of parts of a handout.
var bonusRow = regexp.MustCompile(`(?m)^\| *([0-9]+[A-Z]) [^|\n]*\(bonus\)`)

// bonusParts returns the bonus parts of the lab. Instructors can change them, and the handout shows their
// decision. Without a handout, all parts are required.
func (l lab) bonusParts() (parts []string, err error) {
	handout, err := os.ReadFile(filepath.Join(l.root, "handouts", l.name+".md"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, row := range bonusRow.FindAllSubmatch(handout, -1) {
		parts = append(parts, string(row[1]))
	}
	return parts, nil
}

// notBegun returns the parts, among the given ones, that are still stubs.
func (l lab) notBegun(among []string) (parts []string, err error) {
	if len(among) == 0 {
		return nil, nil
	}
	overlay, err := source.ReadOverlay(l.overlay, l.root)
	if err != nil {
		return nil, err
	}
	program, err := source.Read(l.dir, overlay)
	if err != nil {
		return nil, err
	}
	for _, stubs := range course.Find(l.name).Stubs {
		begun := slices.ContainsFunc(program.Syntax, func(file *ast.File) bool { return begins(file, stubs) })
		if !begun && slices.Contains(among, stubs.Part) {
			parts = append(parts, stubs.Part)
		}
	}
	return parts, nil
}

// unwrittenLabs returns the labs that this one builds on and that still consist of stubs.
func (l lab) unwrittenLabs() (names []string) {
	for _, name := range course.Find(l.name).On {
		earlier := l
		earlier.name = name
		earlier.dir = filepath.Join(l.root, name)
		var parts []string
		for _, stubs := range course.Find(name).Stubs {
			parts = append(parts, stubs.Part)
		}
		if stubs, _ := earlier.notBegun(parts); stubs != nil && slices.Equal(stubs, parts) { // an error lists no parts
			names = append(names, name)
		}
	}
	return names
}

// begins reports whether a file contains the student's code for a part. Comments do not count, because students keep
// "Your code here" in functions that they have written.
func begins(file *ast.File, stubs course.Stubs) bool {
	for node := range ast.Preorder(file) {
		switch node := node.(type) {
		case *ast.SelectorExpr:
			if slices.Contains(strings.Fields(stubs.Calls), node.Sel.Name) {
				return true
			}
		case *ast.FuncDecl:
			method := source.FuncName(node)
			receiver, _, _ := strings.Cut(method, ".")
			if (slices.Contains(stubs.Names, method) || slices.Contains(stubs.Names, receiver)) && !source.IsStub(node) {
				return true
			}
		}
	}
	return false
}

// printLeftOut prints one line about the bonus parts that are left out, if there are any.
func (s session) printLeftOut(parts []string) {
	if len(parts) > 0 {
		s.printf("skipped: bonus parts you haven't started (use -part %s to test them)\n", strings.Join(parts, ","))
	}
}
