package main

import (
	"bufio"
	"context"
	"fmt"
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/tool/quiz"
	"distlabs/labrpc/tool/why"
)

// An examiner runs a quiz: it prints the questions and checks the answers.
type examiner struct {
	session
	lab       lab.Lab
	flags     string // the flags to add to each printed command
	results   *why.Results
	questions int // the number of questions

	// waitForMaker returns the error that has ended the search for questions, or nil. It may itself be nil.
	waitForMaker func() error

	asked, right int
}

// play asks questions until there are enough of them, or until the student ends the quiz.
func (t *examiner) play(ctx context.Context, questions <-chan quiz.Question) {
	lines := make(chan string)
	go func() {
		defer close(lines)
		for in := bufio.NewScanner(t.term.In); in.Scan(); {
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
			t.term.Printf("\n")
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
	t.term.Printf("You got %d of %d right.\n", t.right, t.asked)
}

const (
	terminalInterval = time.Second      // the interval between updates of the progress in a terminal
	plainInterval    = 30 * time.Second // the same interval elsewhere
	longestWait      = 2 * time.Minute  // the longest wait for the next question
)

// next returns the next question. ok is false if there is none. In a terminal, one line shows the progress.
func (t *examiner) next(ctx context.Context, questions <-chan quiz.Question) (q quiz.Question, ok bool) {
	began, pause := time.Now(), plainInterval
	if t.term.IsLive {
		pause = terminalInterval
	}
	for wait := 100 * time.Millisecond; ; wait = pause {
		select {
		case q, ok = <-questions:
			t.term.ClearLine()
			if !ok && ctx.Err() == nil {
				t.term.Printf("\n%s\n", t.noMore(t.asked))
			}
			return q, ok
		case <-ctx.Done():
			t.term.ClearLine()
			return q, false
		case <-time.After(wait):
		}
		waited := time.Since(began)
		if waited > longestWait {
			t.term.ClearLine()
			t.term.Printf("\nCouldn't find another question within %.0f seconds. "+
				"Run the quiz again to continue the search.\n",
				longestWait.Seconds())
			return q, false
		}
		text := fmt.Sprintf("Preparing a question: %.0fs, %d statements tried (Ctrl-C to quit)",
			waited.Seconds(), t.results.Tried())
		if t.term.IsLive {
			t.term.Printf("\r%s\x1b[K", text)
		} else {
			t.term.Printf("%s\n", text)
		}
	}
}

// noMore explains why there is no further question after this number of them.
func (t *examiner) noMore(count int) string {
	hasFailed := t.waitForMaker != nil && t.waitForMaker() != nil
	switch {
	case hasFailed && count == 0:
		return "Couldn't create any questions, because of the error below."
	case hasFailed:
		return fmt.Sprintf("This quiz has only %d of %d questions, because lab quiz stopped with an error.",
			count, t.questions)
	case count > 0:
		return fmt.Sprintf("This quiz has only %d of %d questions, because further questions about your code would "+
			"repeat the same answers. Run the quiz again for a different set.", count, t.questions)
	}
	return fmt.Sprintf("Couldn't create any questions, because too few of your lines make a test fail when "+
		"removed. To see what a line is for, run \"%s why %s FILE:LINE%s\".", t.lab.Self, t.lab.Name, t.flags)
}

// answer reads the number of an option. ok is false if the student ends the quiz.
func (t *examiner) answer(ctx context.Context, q *quiz.Question, lines <-chan string) (option int, ok bool) {
	last := letter(len(q.Options) - 1)
	for {
		t.term.Printf("Your answer (a to %s, or q to quit): ", last)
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
		t.term.Printf("Enter a letter from a to %s, or q to quit.\n", last)
	}
}

func letter(option int) string { return string(rune('a' + option)) }

// printQuestion prints a question with its options.
func (t *examiner) printQuestion(n int, q *quiz.Question) {
	t.term.Printf("\nQuestion %d of %d", n, t.questions)
	if q.Subject != "" {
		t.term.Printf(" · %s", q.Subject)
	}
	t.term.Printf("\n\n")
	for _, fact := range q.Facts {
		t.term.PrintParagraph("", fact)
	}
	t.term.PrintParagraph("", q.Ask)
	for i, option := range q.Options {
		t.term.Printf("\n")
		for n, line := range option.Lines {
			label := "   "
			if n == 0 {
				label = letter(i) + ") "
			}
			t.term.PrintParagraph(label, line)
		}
	}
	t.term.Printf("\n")
}

// printReason prints whether an answer is right, and why.
func (t *examiner) printReason(q *quiz.Question, answer int) {
	if answer == q.Right {
		t.term.Printf("\nCorrect.\n")
	} else {
		t.term.Printf("\nNot quite. The correct answer is %s.\n", letter(q.Right))
		for _, line := range q.Options[answer].Reason {
			t.term.PrintParagraph("", line)
		}
		t.term.Printf("\n")
	}
	for _, line := range q.Reason {
		t.term.PrintParagraph("", line)
	}
	if q.More != "" {
		t.term.Printf("the shortest run:  %s why %s %s%s\n", t.lab.Self, t.lab.Name, q.More, t.flags)
	}
}
