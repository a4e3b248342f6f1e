package class

import (
	"cmp"
	"fmt"

	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Everyone returns the identity of each student, as a report will list them.
func (c *Class) Everyone() (all []people.Person) {
	for _, place := range c.Matching.Everyone() {
		p, name := place.Person, place.Student
		if place.IsUploadOnly {
			src := c.Entries[place.Match.Index].Source
			p, name = people.Person{Canvas: src.Canvas}, src.Student
			if len(src.People) == 1 {
				p = src.People[0]
			}
		}
		p.Name = cmp.Or(p.Name, name)
		all = append(all, p)
	}
	return all
}

// GrantFreeDays lets each submission use the free days that all of its authors have. balances has an element for each of
// [Class.Everyone]. If a balance isn't exact, the submission gets the most, and package review holds it if that matters.
func (c *Class) GrantFreeDays(balances []marks.Balance) {
	for _, e := range c.Entries {
		e.Source.FreeDays = c.Lab.Late.FreeLimit
	}
	absent := 0
	for i, place := range c.Matching.Everyone() {
		if place.Match != nil {
			e := c.Entries[place.Match.Index]
			e.balances = append(e.balances, balances[i])
			e.Source.FreeDays = min(e.Source.FreeDays, balances[i].Before.Most)
		} else if absent < len(c.Absent) { // they are in the order of the roster
			c.Absent[absent].balances = balances[i : i+1]
			absent++
		}
	}
	c.hasFreeDays = true
}

// describeFreeDays returns the preview's cell about the author with an index, whose submission uses some days.
func describeFreeDays(used int, balances []marks.Balance, author int) string {
	if author >= len(balances) {
		return fmt.Sprint(used, " used")
	}
	return fmt.Sprintf("%d used, %s left", used, balances[author].After(used))
}
