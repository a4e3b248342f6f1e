package leaveout

import (
	"fmt"
	"slices"
	"strings"
)

// A Statement is a statement or a condition of a program that can be left out.
type Statement struct {
	Number   int // from 1
	File     string
	Line     int
	Column   int
	Last     int    // its last line, including the body of an if or a case
	Function string // the function around it, with the receiver's type for a method: Raft.Start
	Text     string // its text in one line, without the body of an if, a case or a loop
	Part     bool   // one side of && or ||, or an argument; without it, only the others decide
	Argument bool   // one of two arguments of min or max
	Of       int    // the number of the innermost statement or condition around a Part; 0 if that has no switch
}

// Always returns the statement for which the condition of an if or a case is always true, so that its body
// always runs. Its number is negative. Switch does not return it. For other statements, ok is false.
func Always(s Statement) (always Statement, ok bool) {
	text, ok := strings.CutPrefix(s.Text, "if ")
	if !ok || s.Part {
		return Statement{}, false
	}
	s.Of = s.Number
	s.Number = -s.Number
	s.Text = text
	s.Part = true
	return s, true
}

// String returns the place and the text.
func (s Statement) String() string {
	text := s.Text
	switch {
	case s.Argument:
		text = "argument " + text
	case s.Part:
		text = "condition " + text
	}
	return fmt.Sprintf("%s:%d  %s", s.File, s.Line, text)
}

// Place returns where a statement begins, for [Find]: "election.go:57:5", or "election.go:57:5=true" for one of
// [Always]. A Part may begin where the whole condition does, so its place also includes the column after it, as if
// it were in one line: "election.go:57:5-12".
func (s Statement) Place() string {
	place := s.begin()
	switch {
	case s.Number < 0:
		place += alwaysTrue
	case s.Part:
		place += fmt.Sprintf("-%d", s.Column+len(s.Text))
	}
	return place
}

// Overlaps reports whether two statements share a line, for example because one is a part of the other.
func (s Statement) Overlaps(other Statement) bool {
	return s.File == other.File && s.Line <= other.Last && other.Line <= s.Last
}

func (s Statement) begin() string { return fmt.Sprintf("%s:%d:%d", s.File, s.Line, s.Column) }

const alwaysTrue = "=true"

// Find returns the numbers of the statements that begin at some places, in the format of [Variable]. The places
// are separated by commas. Without a column, a place selects the outermost statement on its line.
func Find(all []Statement, places string) (numbers string, err error) {
	var found []string
	for place := range strings.SplitSeq(places, ",") {
		place, always := strings.CutSuffix(place, alwaysTrue)
		at := slices.IndexFunc(all, func(s Statement) bool {
			return s.Place() == place || s.begin() == place || fmt.Sprintf("%s:%d", s.File, s.Line) == place
		})
		if at < 0 {
			return "", fmt.Errorf("there is no removable statement starting at %s", place)
		}
		st, isCondition := all[at], true
		if always {
			st, isCondition = Always(st)
		}
		if !isCondition {
			return "", fmt.Errorf("there is no if or case condition starting at %s", place)
		}
		found = append(found, fmt.Sprint(st.Number))
	}
	return strings.Join(found, ","), nil
}
