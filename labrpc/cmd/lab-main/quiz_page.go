package main

import (
	"bytes"
	"context"
	"crypto/rand"
	_ "embed"
	"fmt"
	"html/template"
	"strings"

	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/quiz"
)

//go:embed page/quiz.html
var quizPageText string

var quizPage = template.Must(template.New("quiz").Funcs(template.FuncMap{
	"inc":    func(n int) int { return n + 1 },
	"letter": letter,
	"lines":  func(lines []string) string { return strings.Join(lines, "\n") },
}).Parse(quizPageText))

// writePage writes the questions as a page. It can be opened after the first one, and loaded again for the
// others.
func (t *examiner) writePage(ctx context.Context, path string, questions <-chan quiz.Question) error {
	var all []quiz.Question
	id := rand.Text() // keeps the page from showing the answers to an earlier quiz
	write := func(more bool, whyFewer string) error {
		var b bytes.Buffer
		err := quizPage.Execute(&b, map[string]any{
			"ID":        id,
			"Lab":       t.lab.Name,
			"Self":      t.lab.Self,
			"Flags":     t.flags,
			"Questions": all,
			"More":      more,
			"WhyFewer":  whyFewer,
		})
		if err == nil {
			err = files.Replace(path, b.Bytes(), 0o666)
		}
		if err != nil {
			return fmt.Errorf("write the page: %w", err)
		}
		return nil
	}
	for len(all) < t.questions {
		var q quiz.Question
		var ok bool
		select {
		case q, ok = <-questions:
		case <-ctx.Done():
		}
		if !ok {
			break
		}
		all = append(all, q)
		if err := write(len(all) < t.questions, ""); err != nil {
			return err
		}
		if len(all) == 1 {
			t.term.Printf("Open this page in a browser:  %s\n", path)
		}
		t.term.Printf("%d of %d questions\n", len(all), t.questions)
	}
	whyFewer := ""
	switch {
	case len(all) == t.questions:
		t.term.Printf("The quiz is complete.\n")
	case ctx.Err() != nil: // an interrupted search says nothing about the program
		whyFewer = fmt.Sprintf("This quiz has only %d of %d questions, because lab quiz was interrupted.",
			len(all), t.questions)
	default:
		whyFewer = t.noMore(len(all))
		t.term.Printf("\n%s\n", whyFewer)
	}
	if len(all) == 0 {
		return nil
	}
	return write(false, whyFewer)
}
