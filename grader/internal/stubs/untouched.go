package stubs

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"go/scanner"
	"go/token"
)

// Untouched reports whether a file differs from its stub only in white space and in the wording of its comments.
// A comment in a new place counts as a change.
//
// A student's copy may come from an earlier release, whose comments were worded differently, so comparing the bytes
// isn't enough.
func Untouched(file, stub []byte) bool {
	nextInFile, nextInStub := tokensOf(file), tokensOf(stub)
	for {
		a, b := nextInFile(), nextInStub()
		if a != b || a.kind == token.EOF {
			return a == b
		}
	}
}

// AllUntouched reports whether every file is still the stub with the same name.
func AllUntouched(files, stubs map[string][]byte) bool {
	for name, text := range files {
		if !Untouched(text, stubs[name]) {
			return false
		}
	}
	return true
}

// Fingerprint returns a hash that is the same for two files exactly if [Untouched] is true for them.
func Fingerprint(file []byte) string {
	var tokens []byte
	for next := tokensOf(file); ; {
		l := next()
		if l.kind == token.EOF {
			return fmt.Sprint(sha256.Sum256(tokens))
		}
		tokens = binary.AppendUvarint(append(tokens, byte(l.kind)), uint64(len(l.text)))
		tokens = append(tokens, l.text...)
	}
}

type lexeme struct {
	kind token.Token
	text string // empty for a comment
}

// tokensOf returns a function that scans a Go file's next token. Consecutive comments become a single token.
func tokensOf(text []byte) (next func() lexeme) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, scanner.ScanComments)
	wasComment := false
	return func() lexeme {
		_, kind, literal := s.Scan()
		for wasComment && kind == token.COMMENT {
			_, kind, literal = s.Scan()
		}
		if wasComment = kind == token.COMMENT; wasComment {
			literal = ""
		}
		return lexeme{kind, literal}
	}
}
