package people

import "slices"

// A Likeness is the answer to the question whether two descriptions are one student.
type Likeness int

// The values of a Likeness.
const (
	Different Likeness = iota
	Unclear
	Same
)

// Compare decides whether two descriptions are one student. Names, addresses and numbers can change, so one difference
// does not make two students.
func Compare(a, b Person) Likeness {
	likeness, _ := weigh(a, b)
	return likeness
}

// weigh is like Compare, and also returns the weight of the evidence. An identifier weighs more than a name.
func weigh(a, b Person) (likeness Likeness, weight int) {
	shared := a.shared(b)
	bothNamed := a.Name != "" && b.Name != ""
	sameName := bothNamed && (named(a.Name)(b) || spell(a.Name).alike(spell(b.Name))) || a.has(b.Name) || b.has(a.Name)
	weight = 2 * shared
	if sameName {
		weight++
	}
	switch {
	case weight == 0:
		return Different, weight
	case differ(a.Canvas, b.Canvas), shared == 0 && (a.Differs(b) || differ(a.Moodle, b.Moodle)):
		return Unclear, weight // they may be namesakes
	case shared > 1, sameName, !bothNamed, a.Canvas != "" && b.Canvas != "":
		return Same, weight
	case a.Number != "" && b.Number != "" && a.Differs(b):
		return Unclear, weight // the one identifier in common may be a placeholder or a mistake
	}
	return Same, weight
}

// A Link connects a person in a new list with an old list.
type Link struct {
	Likeness Likeness
	Old      int // the index of the same person, or of one who may be the same; -1 if there is none
}

// Carry returns a link for each person in a new list. The pairs with the most evidence are linked first. No two people
// are the Same as one old person: if there is equal evidence for two pairs, both are Unclear.
func Carry(old, now []Person) []Link {
	type pair struct {
		old, now int
		likeness Likeness
	}
	teams := make([]Team, len(old))
	for i, p := range old {
		teams[i].People = []Person{p}
	}
	index := NewIndex(teams)
	var all []pair
	var byWeight [12][]pair // five identifiers and a name weigh 11
	for i, p := range now {
		found := index.search(Row{Person: p}, []test{func(Team) bool { return true }})
		found = append(found, submissionsOf(index.alike(Row{Who: p.Name}))...)
		for _, j := range slices.Compact(slices.Sorted(slices.Values(found))) {
			likeness, weight := weigh(old[j], p)
			if likeness != Different {
				all = append(all, pair{old: j, now: i})
			}
			isRival := likeness == Unclear && weight == 1 && !differ(old[j].Canvas, p.Canvas) && !differ(old[j].Moodle, p.Moodle)
			if isRival {
				weight = 2 // a mistyped number may be another student's, so it does not outweigh the name
			}
			if likeness == Same || isRival {
				byWeight[weight] = append(byWeight[weight], pair{old: j, now: i, likeness: likeness})
			}
		}
	}
	links := slices.Repeat([]Link{{Old: -1}}, len(now))
	linked := make([]bool, len(old))
	oldClaims, newClaims := make([]int, len(old)), make([]int, len(now))
	for _, pairs := range slices.Backward(byWeight[:]) {
		pairs = slices.DeleteFunc(pairs, func(p pair) bool { return linked[p.old] || links[p.now].Likeness == Same })
		for _, p := range pairs {
			oldClaims[p.old]++
			newClaims[p.now]++
		}
		for _, p := range pairs {
			if p.likeness == Same && oldClaims[p.old] == 1 && newClaims[p.now] == 1 {
				links[p.now] = Link{Same, p.old}
				linked[p.old] = true
			}
		}
	}
	for _, p := range all {
		if links[p.now].Likeness == Different && !linked[p.old] {
			links[p.now] = Link{Unclear, p.old}
		}
	}
	return links
}
