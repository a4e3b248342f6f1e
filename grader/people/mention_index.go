package people

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// mostWords is the length of the longest name or identifier that is found.
const mostWords = 10

// A Mentioned holds the ways in which a name can mention a student. Any of them may be empty.
type Mentioned struct {
	Name       string
	IDs        []string // numbers, logins and email addresses
	Submission string   // the name of the student's matched submission, with which a copy's name would begin
}

// Mentions finds the students whom a submission's name mentions. It identifies them by their positions in the argument
// of [NewMentions].
//
//	index := NewMentions(students, namesOfAllSubmissions)
//	mentioned := index.In("20231001_AliceSmith_lab1")
//
// A name can mention a student who didn't write the submission, because numbers are mistyped and logins can be ordinary
// words. So a mention may lead to a suggestion or a hold, but never to a match.
type Mentions struct {
	byPhrase     mentionTable
	bySubmission mentionTable
	byNamePart   mentionTable
	isCommon     map[string]bool // the words that most submissions share
}

// remark matches a nickname or pronouns in a roster.
var remark = regexp.MustCompile(`\([^()]*\)|"[^"]*"`)

// NewMentions returns the index for a class. submissions holds the names of all of its submissions.
func NewMentions(students []Mentioned, submissions []string) *Mentions {
	x := &Mentions{
		byPhrase:     make(mentionTable),
		bySubmission: make(mentionTable),
		byNamePart:   make(mentionTable),
		isCommon:     commonWords(submissions),
	}
	for i, s := range students {
		x.bySubmission.add(wordsOf(s.Submission), i)
		for _, id := range s.IDs {
			user, _, _ := strings.Cut(id, "@")
			x.byPhrase.add(wordsOf(strings.TrimSuffix(id, ".0")), i) // spreadsheets may add a fraction
			x.byPhrase.add(wordsOf(user), i)
		}
		name := wordsOf(remark.ReplaceAllString(s.Name, " "))
		for first := range name {
			x.byPhrase.add(slices.Concat(name[first:], name[:first]), i) // the last name may come first
			x.byNamePart.add(name[first:first+1], i)
		}
	}
	return x
}

func commonWords(submissions []string) map[string]bool {
	const mostCopies = 3                          // in a small batch, one student's copies could be the majority
	namesWith := make(map[string]map[string]bool) // without short numbers, so that numbered copies count once
	for _, name := range submissions {
		words := wordsOf(name)
		stem := slices.DeleteFunc(slices.Clone(words), func(w word) bool { return phrase{w}.isShortNumber() }).keys()[0]
		for _, w := range words {
			if namesWith[w.text()] == nil {
				namesWith[w.text()] = make(map[string]bool)
			}
			namesWith[w.text()][stem] = true
		}
	}
	isCommon := make(map[string]bool)
	for text, names := range namesWith {
		isCommon[text] = len(names) > max(mostCopies, len(submissions)/2)
	}
	return isCommon
}

// In returns the students whose identifier or full name occurs in a submission's name, as whole words. The longest
// phrase wins, so Ana Maria Silva doesn't mention Ana Maria.
func (x *Mentions) In(name string) (students []int) {
	words := wordsOf(name)
	var hits [][]int
	covered := 0
	for from := range words {
		for to := min(len(words), from+mostWords); to > max(from, covered); to-- {
			if some := x.calledBy(words[from:to], from == 0); len(some) > 0 {
				hits = append(hits, some)
				covered = to
			}
		}
	}
	for _, some := range hits {
		tellsNamesakesApart := func(other []int) bool { return len(other) < len(some) && slices.Contains(some, other[0]) }
		if !slices.ContainsFunc(hits, tellsNamesakesApart) {
			students = append(students, some...)
		}
	}
	return distinct(students)
}

// calledBy returns the students whom a whole phrase stands for. isFirst is true if it begins the submission's name.
func (x *Mentions) calledBy(p phrase, isFirst bool) []int {
	switch {
	case slices.ContainsFunc(p, x.isRare) && !p.isShortNumber():
		return distinct(append(x.byPhrase.find(p), x.bySubmission.find(p)...))
	case isFirst:
		return distinct(x.bySubmission.find(p))
	}
	return nil
}

// PartlyIn returns the further students who have one word of their name in a submission's name. Next to a mention, such
// a word may stand for a partner, or for the real author. mentioned is the result of [Index.In].
func (x *Mentions) PartlyIn(name string, mentioned []int) (students []int) {
	isMentioned := func(i int) bool { return slices.Contains(mentioned, i) }
	for _, w := range wordsOf(name) {
		some := x.byNamePart.find(phrase{w})
		isName := w.digits == 0 && utf8.RuneCountInString(w.text()) > 1 && x.isRare(w)
		if isName && !slices.ContainsFunc(some, isMentioned) {
			students = append(students, some...)
		}
	}
	return distinct(students)
}

// aboutWork matches the words with which students describe an upload.
var aboutWork = regexp.MustCompile(`^(labs?|part|hw|homework|assignment|(re)?submission|solution|code|v|version|copy|` +
	`final|fix|fixed|new|updated?|revised)$`)

// OnlyBy returns the student whose first or last name is all that a submission's name says about its author, as in
// lab1_final_mei. It returns nil unless exactly one student fits.
func (x *Mentions) OnlyBy(name string) []int {
	var students []int
	isFirst := true
	for _, w := range wordsOf(name) {
		if (phrase{w}).isShortNumber() || !x.isRare(w) || aboutWork.MatchString(w.text()) || len(w.text()) == 1 {
			continue
		}
		some := distinct(x.byNamePart.find(phrase{w}))
		if !isFirst {
			some = slices.DeleteFunc(some, func(i int) bool { return !slices.Contains(students, i) })
		}
		students, isFirst = some, false
	}
	if len(students) != 1 {
		return nil
	}
	return students
}

func (x *Mentions) isRare(w word) bool { return !x.isCommon[w.text()] }

// A mentionTable maps the keys of phrases to students.
type mentionTable map[string][]int

func (t mentionTable) add(p phrase, student int) {
	for _, key := range p.keys() {
		t[key] = append(t[key], student)
	}
}

func (t mentionTable) find(p phrase) []int {
	keys := p.keys()
	return slices.Concat(t[keys[0]], t[keys[1]])
}

func distinct(students []int) []int {
	slices.Sort(students)
	return slices.Compact(students)
}
