package handout

import (
	"bytes"
	"fmt"
	"go/scanner"
	"go/token"
	"html"
	"html/template"
	"strings"
)

// Coloured returns code as HTML. In the languages "go" and "json", it marks keywords, literals and comments.
func Coloured(code []byte, language string) template.HTML {
	code = bytes.ReplaceAll(code, []byte("\r"), nil) // the scanner removes them from its tokens
	if language != "go" && language != "json" {
		return template.HTML(html.EscapeString(string(code)))
	}
	file := token.NewFileSet().AddFile("", -1, len(code))
	var tokens scanner.Scanner
	tokens.Init(file, code, nil, scanner.ScanComments) // the tokens of JSON are also tokens of Go
	var b strings.Builder
	written := 0
	for {
		position, kind, text := tokens.Scan()
		if kind == token.EOF {
			break
		}
		class := classOf(kind, text)
		if class == "" {
			continue
		}
		begin := file.Offset(position)
		b.WriteString(html.EscapeString(string(code[written:begin])))
		fmt.Fprintf(&b, `<span class="%s">%s</span>`, class, html.EscapeString(text))
		written = begin + len(text)
	}
	b.WriteString(html.EscapeString(string(code[written:])))
	return template.HTML(b.String())
}

// classOf returns the class of a token in the style sheet, or "" if it has no colour.
func classOf(kind token.Token, text string) string {
	switch {
	case kind == token.COMMENT:
		return "comment"
	case kind.IsKeyword():
		return "keyword"
	case kind == token.IDENT && text != "true" && text != "false" && text != "nil":
		return ""
	case kind.IsLiteral():
		return "literal"
	}
	return ""
}
