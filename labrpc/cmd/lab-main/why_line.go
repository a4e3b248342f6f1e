package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/search"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/files"
	"distlabs/labrpc/internal/screen"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// line prints the answer for a line.
func (c *explainer) line(ctx context.Context, at codePlace) error {
	file, line, column := at.file, at.line, at.column
	if c.code.Files[file] == nil {
		names := slices.Sorted(maps.Keys(c.code.Files))
		return fmt.Errorf("your program has no file %s; its files are: %s", file, strings.Join(names, ", "))
	}
	last := strings.Count(strings.TrimSuffix(string(c.code.Files[file]), "\n"), "\n") + 1
	if line < 1 || line > last {
		return fmt.Errorf("line number out of range: %s has %d lines", file, last)
	}
	if c.code.Line(file, line) == "" {
		return fmt.Errorf("line %d of %s is empty", line, file)
	}
	if column == 0 {
		line = c.code.Described(file, line)
	}
	if reason := c.code.Declared(file, line, column); reason != "" {
		c.term.Printf("%s:%d  %s\n\n%s\n", file, line, c.code.Line(file, line), reason)
		sides := c.code.Conditions(file, line)
		if len(sides) == 0 {
			return nil
		}
		if err := c.check(ctx); err != nil {
			return err
		}
		if p := c.whole.Broken(sides[0].Number); p != nil {
			return c.failed(p)
		}
		answers, err := c.answers(ctx, sides, why.LineTime, func(int) error { return nil })
		if err == nil {
			printed := c.term.Record()
			c.printParts(answers, true)
			c.recapFirstFailure(printed.String(), answers)
		}
		return err
	}
	st, _ := c.code.At(file, line, column)
	if at.side != "" {
		number, err := leaveout.Find(c.code.Statements, at.side)
		if err != nil {
			return err
		}
		if n, err := strconv.Atoi(number); err == nil {
			st = c.code.Statement(n)
		}
	}
	if err := c.check(ctx); err != nil {
		return err
	}
	if p := c.whole.Broken(st.Number); p != nil {
		return c.failed(p)
	}
	text := st.String()
	if strings.HasPrefix(c.code.Line(st.File, st.Line), "case ") {
		text = strings.Replace(text, "  if ", "  case ", 1)
	}
	c.term.Printf("%s\n\n", text)
	sides := c.code.Further(st)
	parts := 1 + len(sides)
	if c.limit > 0 {
		parts = min(2, parts) // more time was requested for the line than for its conditions
	}
	a, err := c.answer(ctx, st.Number, c.share(why.LineTime, parts))
	if err != nil {
		return err
	}
	if a.Kind == why.Unreached || a.Kind == why.Stated {
		sides = nil
	}
	printed := c.term.Record()
	first := a.Kind == why.Safety || len(sides) == 0
	if first {
		c.printAnswer(&a)
	}
	answers, err := c.answers(ctx, sides, why.LineTime, func(int) error { return nil })
	if err != nil {
		return err
	}
	if !first {
		// A rule that is violated without a part of the statement explains more than a search that found nothing.
		answers = append([]why.Answer{a}, answers...)
		at := max(0, slices.IndexFunc(answers, func(a why.Answer) bool { return a.Kind == why.Safety }))
		a = answers[at]
		c.printAnswer(&a)
		answers = slices.Delete(answers, at, at+1)
	}
	c.printParts(answers, !a.Unfinished())
	c.recapFirstFailure(printed.String(), append([]why.Answer{a}, answers...))
	return nil
}

// recapFirstFailure repeats the first answer with a failure if the printed answers don't fit a short terminal.
func (c *explainer) recapFirstFailure(printed string, answers []why.Answer) {
	for _, a := range answers {
		if a.Failure != nil && (a.Statement.Number >= 0 || a.Explains()) {
			_, command := c.runCommand(&a)
			recap := screen.Screen{Before: []string{a.Heading()}, Sentence: a.Failure.Headline(), Command: command}
			c.term.PrintRecap(printed, recap)
			return
		}
	}
}

// printAnswer prints an answer with its run, the rule and the commands.
func (c *explainer) printAnswer(a *why.Answer) {
	for _, text := range slices.Concat([]string{a.Heading()}, a.Lines(), c.commands(a)) {
		c.term.Printf("%s\n", text)
	}
}

// printParts prints further answers about a line: about the sides of && and ||, the arguments of min and max,
// or a condition that is always true. The explanation of a rule is left out, because it is often the same for
// several ones. With continues, the command that continues the search is printed if that is not finished.
func (c *explainer) printParts(answers []why.Answer, continues bool) {
	unfinished := false
	for _, a := range answers {
		if a.Statement.Number < 0 && !a.Explains() { // no student would expect a failure here
			continue
		}
		c.term.Printf("\n%s\n", a.Heading())
		unfinished = unfinished || a.Unfinished()
		var lines []string
		switch {
		case a.Kind == why.Race:
			lines = a.Lines()
		case a.Failure == nil:
			continue
		default:
			lines = append(explore.Lines(a.Story), a.Conclusion()[0])
		}
		for _, text := range append(lines, c.commands(&a)...) {
			c.term.Printf("    %s\n", text)
		}
	}
	if unfinished && continues {
		st := answers[0].Statement
		c.term.Printf("\n%s\n", c.searchLonger("continue:     ", fmt.Sprintf("%s:%d", st.File, st.Line)))
	}
}

// longSearch is the time that is recommended if nothing was found.
const longSearch = time.Minute

// diagramFile stores the diagram of an answer, in the same folder as its schedule.
const diagramFile = "diagram.html"

// folder returns the folder for the files of an answer. Statements that are left out together share a folder.
func (c *explainer) folder(a *why.Answer) string {
	st := a.Statement
	if len(a.Without) > 0 {
		st = c.code.Statement(a.Without[0])
	}
	return filepath.Join(c.out, strings.NewReplacer(":", "-", "=", "-").Replace(st.Place()))
}

// save writes the schedule and the diagram of an answer, and removes an earlier answer's files.
func (c *explainer) save(a *why.Answer) error {
	if err := files.RemoveAll(c.folder(a)); err != nil {
		return fmt.Errorf("save the run: %w", err)
	}
	if !a.Short() && a.Diagram == nil {
		return nil
	}
	if err := os.MkdirAll(c.folder(a), 0o777); err != nil {
		return fmt.Errorf("save the run: %w", err)
	}
	if a.Short() {
		schedule := simtest.Schedule{Test: a.Test, Seed: a.Seed, Steps: a.Steps}
		if err := schedule.Write(filepath.Join(c.folder(a), search.ScheduleFile)); err != nil {
			return err
		}
	}
	if a.Diagram != nil {
		if err := os.WriteFile(filepath.Join(c.folder(a), diagramFile), a.Diagram, 0o666); err != nil {
			return fmt.Errorf("save the diagram: %w", err)
		}
	}
	return nil
}

// runCommand returns the command that shows an answer's run, with its label. Both are "" if there is no run.
func (c *explainer) runCommand(a *why.Answer) (label, command string) {
	var without []string
	for _, n := range a.Without {
		without = append(without, c.code.Statement(n).Place())
	}
	flags := " -without " + strings.Join(without, ",") + c.flags
	race := ""
	if a.Kind == why.Race {
		race = " -race"
	}
	if a.Short() {
		schedule := terminal.QuotePath(c.rel(filepath.Join(c.folder(a), search.ScheduleFile)))
		return "step by step:", fmt.Sprintf("%s debug %s %s%s", c.lab.Self, c.lab.Name, schedule, flags)
	}
	if a.Failure == nil {
		return "", ""
	}
	seed := ""
	if a.Seed != 0 {
		seed = fmt.Sprintf(" -seed %d", a.Seed)
	}
	return "reproduce:   ", fmt.Sprintf("%s replay %s %s%s%s%s", c.lab.Self, c.lab.Name, a.Test, seed, race, flags)
}

// commands returns how to see the run of an answer.
func (c *explainer) commands(a *why.Answer) (lines []string) {
	if label, command := c.runCommand(a); command != "" {
		lines = append(lines, label+" "+command)
	}
	foundNothing := a.Kind == why.Nothing || a.Kind == why.Unreached
	tried := a.Tried.Tests + a.Tried.Schedules
	if a.Unfinished() {
		lines = append(lines, c.searchLonger("continue:     ", a.Statement.Place()))
	} else if foundNothing && tried > 0 && c.limit < longSearch {
		lines = append(lines, c.searchLonger("search longer:", a.Statement.Place()))
	}
	if diagram := filepath.Join(c.folder(a), diagramFile); files.Exists(diagram) {
		lines = append(lines, "diagram:      "+c.rel(diagram))
	}
	return lines
}

// searchLonger returns the command that continues a search.
func (c *explainer) searchLonger(label, place string) string {
	seconds := max(longSearch, 2*c.limit).Seconds()
	return fmt.Sprintf("%s %s why %s %s -time %.0fs%s", label, c.lab.Self, c.lab.Name, place, seconds, c.flags)
}

var placeForm = regexp.MustCompile(`^(.+?):(\d+)(?::(\d+)(-\d+|=true)?)?:?$`)

// A codePlace is a line of the program. The column may be 0.
type codePlace struct {
	file         string
	line, column int

	// side is the whole place if it is a side of && or ||, an argument, or a condition that is always true.
	side string
}

// parsePlace parses FILE:LINE, FILE:LINE:COLUMN or the place of a [leaveout.Statement]. The file may have a folder.
func parsePlace(text string) (p codePlace, err error) {
	m := placeForm.FindStringSubmatch(filepath.ToSlash(text))
	if m == nil {
		return p, fmt.Errorf("%s is not a valid location; expected something like FILE.go:57", text)
	}
	p.file = path.Base(m[1])
	p.line, err = strconv.Atoi(m[2])
	if err == nil && m[3] != "" {
		p.column, err = strconv.Atoi(m[3])
	}
	if m[4] != "" {
		p.side = fmt.Sprintf("%s:%d:%d%s", p.file, p.line, p.column, m[4])
	}
	return p, err
}
