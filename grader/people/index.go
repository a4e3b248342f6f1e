package people

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// An Index finds the submissions of rows without comparing each row with each submission.
type Index struct {
	all   []Team
	by    map[string][]int    // the submissions by the keys of their names and identifiers
	named map[string][]member // the people by the keys of their spellings; nil until it is needed
}

// A Member identifies one person in a list of teams: the person teams[Of].People[At].
type Member struct{ Of, At int }

// A member is a person with the name by which an index finds it.
type member struct {
	Member
	name spelling
}

// NewIndex returns an index of submissions.
func NewIndex(all []Team) *Index {
	x := &Index{all: all, by: make(map[string][]int)}
	for i, s := range all {
		texts := slices.Clone(s.Names)
		for _, p := range s.People {
			texts = append(append(texts, p.Name, p.MoodleFolder, p.MoodleGroup), p.identifiers()...)
		}
		for _, key := range keys(texts) {
			x.by[key] = append(x.by[key], i)
		}
	}
	return x
}

// search returns the submissions that pass the first test that any of them passes. The tests compare names
// and identifiers of the row with a submission's.
func (x *Index) search(row Row, tests []test) (found []int) {
	var similar []int
	for _, key := range keys(append(row.identifiers(), row.Who, row.Name, row.HandIn, row.Group)) {
		similar = append(similar, x.by[key]...)
	}
	slices.Sort(similar)
	similar = slices.Compact(similar)
	for _, fits := range tests {
		for _, i := range similar {
			if fits(x.all[i]) {
				found = append(found, i)
			}
		}
		if len(found) > 0 {
			break
		}
	}
	return found
}

// alike returns the people whose names a person reads as equal to one in the row, except those who have another
// identifier. For Max Muller these are Max Müller, and then also Max Mueller.
func (x *Index) alike(row Row) (found []member) {
	if x.named == nil {
		x.named = make(map[string][]member)
		for i, s := range x.all {
			for at, p := range s.People {
				if name := spell(p.Name); len(name.text) > 0 {
					x.named[name.key()] = append(x.named[name.key()], member{Member{i, at}, name})
				}
			}
		}
	}
	texts := []string{row.Name, row.Who}
	if row.HandIn != "" {
		texts, row.Person = []string{row.HandIn}, Person{} // HandIn may be another student's name
	}
	add := func(name, canvas spelling) {
		for _, m := range x.named[name.key()] {
			p := x.all[m.Of].People[m.At]
			similar := name.alike(m.name) || p.Canvas != "" && canvas.alike(m.name)
			isSame := func(o member) bool { return o.Member == m.Member }
			if similar && !row.Person.Differs(p) && !slices.ContainsFunc(found, isSame) {
				found = append(found, m)
			}
		}
	}
	for _, text := range texts {
		name := spell(text)
		// Canvas writes "Lovelace, Ada" as "lovelaceada".
		add(name, spelling{text: together(words(reversed(remarks.ReplaceAllString(text, " ")))), full: name.full})
	}
	for _, m := range found {
		add(m.name, spelling{})
	}
	return found
}

// keys returns the key of each text that is not empty. Texts that a test treats as equal have the same
// key: the sorted letters and digits, without accents and zeros.
func keys(texts []string) (all []string) {
	for _, text := range texts {
		if text == "" {
			continue
		}
		signs := []rune(letters(norm.NFD.String(Fold(text))))
		slices.Sort(signs)
		all = append(all, strings.TrimLeft(string(signs), "0"))
	}
	slices.Sort(all)
	return slices.Compact(all)
}
