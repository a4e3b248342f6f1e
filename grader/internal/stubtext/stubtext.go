// Package stubtext recognises a stub in which the student hasn't written any code.
//
// A student's copy may come from an earlier release, whose comments were worded differently, so comparing the bytes
// isn't enough.
package stubtext

import (
	"go/scanner"
	"go/token"
	"slices"
)

// Untouched reports whether a file differs from its stub only in white space and in the wording of its comments.
// A comment in a new place counts as a change.
func Untouched(file, stub []byte) bool { return slices.Equal(tokensOf(file), tokensOf(stub)) }

type lexeme struct {
	kind token.Token
	text string // empty for a comment
}

// tokensOf returns the tokens of a Go file. Consecutive comments become a single token.
func tokensOf(text []byte) (all []lexeme) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, scanner.ScanComments)
	for {
		_, kind, literal := s.Scan()
		switch kind {
		case token.EOF:
			return slices.CompactFunc(all, func(a, b lexeme) bool { return a == b && a.kind == token.COMMENT })
		case token.COMMENT:
			literal = ""
		}
		all = append(all, lexeme{kind, literal})
	}
}
