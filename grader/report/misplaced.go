package report

import (
	"fmt"
	"path"
	"path/filepath"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/internal/record"
	"distlabs/grader/internal/shell"
	"distlabs/grader/say"
)

// misplacedAdvice precedes the commands of [Report.misplacedWork]. A correction keeps the submission's late penalty.
const misplacedAdvice = "If the work is the student's own and was on time, you can grade it with:"

// misplacedWork returns a case for each student whose edited files weren't graded because they are in the wrong folder.
func (r *Report) misplacedWork() (cases []openCase) {
	for _, g := range r.submissions {
		facts := r.newRecord.Submissions[record.Key(g)]
		misplaced := facts.Misplaced
		isRefused := g.Trouble != nil && facts.Unopened.Why != "" // its hold has the advice
		if misplaced == nil || g.Corrected != nil || isRefused {
			continue
		}
		text := "the stub was graded instead of " + series(misplaced, "and")
		var files []string
		seen := make(map[string]bool)
		for _, name := range misplaced {
			base := path.Base(name)
			if seen[base] { // a correction can use only one version of a file
				continue
			}
			seen[base] = true
			file := filepath.Join(g.HandIn, filepath.FromSlash(name))
			if !disk.Exists(file) {
				file = base
				text += fmt.Sprintf(" (first copy %s out of the submission)", base)
			}
			files = append(files, shell.Path(say.Plain(file)))
		}
		c := caseOf(g, say.Plain(text))
		c.Commands = []string{r.correctCommand(g.Slug, "wrong folder", files)}
		cases = append(cases, c)
	}
	return cases
}

// correctCommand returns the command that grades a student's submission with some files, which must be quoted.
func (r *Report) correctCommand(student, reason string, files []string) string {
	words := []string{say.Grader(), "correct", "-r", say.Quote(r.Out)}
	for _, flag := range []string{"-course", "-sandbox", "-any-go", "-no-settings", "-unsafe"} {
		if typed := r.argument(flag); typed != "" {
			words = append(words, typed)
		}
	}
	words = append(words, "-deduct 0 -reason", say.Quote(reason), "--", say.Quote(say.Plain(student)))
	return strings.Join(append(words, files...), " ")
}
