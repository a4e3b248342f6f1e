package main

import (
	"bufio"
	"context"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"distlabs/labrpc/tool/quiz"
	"distlabs/labrpc/tool/why"
)

// An examiner runs a quiz: it prints the questions and checks the answers.
type examiner struct {
	session
	lab       lab
	flags     string // the flags to add to each printed command
	results   *why.Results
	questions int // the number of questions

	asked, right int
}

// play asks questions until there are enough of them, or until the student ends the quiz.
func (t *examiner) play(ctx context.Context, questions <-chan quiz.Question) {
	lines := make(chan string)
	go func() {
		defer close(lines)
		for in := bufio.NewScanner(t.in); in.Scan(); {
			lines <- in.Text()
		}
	}()
	for n := 1; n <= t.questions; n++ {
		q, ok := t.next(ctx, questions)
		if !ok {
			break
		}
		t.printQuestion(n, &q)
		answer, ok := t.answer(ctx, &q, lines)
		if !ok {
			t.printf("\n")
			break
		}
		t.asked++
		right := answer == q.Right
		if right {
			t.right++
		}
		t.results.Answered(q.ID, right)
		t.results.Save() // the end of the quiz reports an error
		t.printReason(&q, answer)
	}
	t.printf("You got %d of %d right.\n", t.right, t.asked)
}

const (
	terminalInterval = time.Second      // the interval between updates of the progress in a terminal
	plainInterval    = 30 * time.Second // the same interval elsewhere
	longestWait      = 2 * time.Minute  // the longest wait for the next question
)

// next returns the next question. ok is false if there is none. In a terminal, one line shows the progress.
func (t *examiner) next(ctx context.Context, questions <-chan quiz.Question) (q quiz.Question, ok bool) {
	began, pause := time.Now(), plainInterval
	if t.terminal {
		pause = terminalInterval
	}
	for wait := 100 * time.Millisecond; ; wait = pause {
		select {
		case q, ok = <-questions:
			t.clear()
			if !ok && ctx.Err() == nil {
				t.printf("%s", t.noMore())
			}
			return q, ok
		case <-ctx.Done():
			t.clear()
			return q, false
		case <-time.After(wait):
		}
		waited := time.Since(began)
		if waited > longestWait {
			t.clear()
			t.printf("\nCouldn't find another question within %.0f seconds. "+
				"Run the quiz again to continue the search.\n",
				longestWait.Seconds())
			return q, false
		}
		text := fmt.Sprintf("Preparing a question: %.0fs, %d statements tried (Ctrl-C to quit)",
			waited.Seconds(), t.results.Tried())
		if t.terminal {
			t.printf("\r%s\x1b[K", text)
		} else {
			t.printf("%s\n", text)
		}
	}
}

// clear clears the line with the progress.
func (t *examiner) clear() {
	if t.terminal {
		t.printf("\r\x1b[K")
	}
}

// noMore explains why there is no further question.
func (t *examiner) noMore() string {
	if t.asked > 0 {
		return "\nThe remaining questions would repeat answers you've already seen. " +
			"Run the quiz again for a different set.\n"
	}
	return fmt.Sprintf("\nCouldn't create any questions, because too few of your lines make a test fail when "+
		"removed. To see what a line is for, run \"%s why %s FILE:LINE%s\".\n", t.lab.self, t.lab.name, t.flags)
}

// answer reads the number of an option. ok is false if the student ends the quiz.
func (t *examiner) answer(ctx context.Context, q *quiz.Question, lines <-chan string) (option int, ok bool) {
	last := letter(len(q.Options) - 1)
	for {
		t.printf("Your answer (a to %s, or q to quit): ", last)
		var line string
		select {
		case line, ok = <-lines:
		case <-ctx.Done():
			return 0, false
		}
		line = strings.ToLower(strings.TrimSpace(line))
		if !ok || line == "q" || line == "quit" || line == "exit" {
			return 0, false
		}
		for i := range q.Options {
			if line == letter(i) {
				return i, true
			}
		}
		t.printf("Enter a letter from a to %s, or q to quit.\n", last)
	}
}

func letter(option int) string { return string(rune('a' + option)) }

// width is the length of the longest line that is printed, except code. A terminal may be narrower.
const width = 110

// printQuestion prints a question with its options.
func (t *examiner) printQuestion(n int, q *quiz.Question) {
	t.printf("\nQuestion %d of %d", n, t.questions)
	if q.Subject != "" {
		t.printf(" · %s", q.Subject)
	}
	t.printf("\n\n")
	for _, fact := range q.Facts {
		t.print("", fact)
	}
	t.print("", q.Ask)
	for i, option := range q.Options {
		t.printf("\n")
		for n, line := range option.Lines {
			label := "   "
			if n == 0 {
				label = letter(i) + ") "
			}
			t.print(label, line)
		}
	}
	t.printf("\n")
}

// printReason prints whether an answer is right, and why.
func (t *examiner) printReason(q *quiz.Question, answer int) {
	if answer == q.Right {
		t.printf("\nCorrect.\n")
	} else {
		t.printf("\nNot quite. The correct answer is %s.\n", letter(q.Right))
		for _, line := range q.Options[answer].Reason {
			t.print("", line)
		}
		t.printf("\n")
	}
	for _, line := range q.Reason {
		t.print("", line)
	}
	if q.More != "" {
		t.printf("the shortest run:  %s why %s %s%s\n", t.lab.self, t.lab.name, q.More, t.flags)
	}
}

// print prints a paragraph after a label. Further lines are indented like the text of the first one.
func (t *examiner) print(label, text string) {
	most := width
	if t.paper != nil {
		most = min(most, t.paper.width)
	}
	indent := strings.Repeat(" ", len(label)+len(text)-len(strings.TrimLeft(text, " ")))
	line := label
	for i, word := range strings.Split(text, " ") {
		if i > 0 && utf8.RuneCountInString(line)+1+utf8.RuneCountInString(word) > most {
			t.printf("%s\n", line)
			line = indent + word
			continue
		}
		if i > 0 {
			line += " "
		}
		line += word
	}
	t.printf("%s\n", line)
}
