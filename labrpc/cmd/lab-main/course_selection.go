package main

import (
	"cmp"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/tool/attempt"
)

// A choice holds the flags that select tests.
type choice struct{ part, run string }

func (c *choice) define(fs *flag.FlagSet) {
	const usage = "run only the tests of `PART`; separate several parts with commas " +
		"(default: all parts except bonus parts that you haven't started)"
	fs.Func("part", usage, func(list string) error {
		c.part = strings.Join(partsIn(c.part+","+list), ",")
		return nil
	})
	fs.StringVar(&c.run, "run", "", "run only the tests whose names match `REGEXP`")
}

// partsIn returns the parts in a list such as "3d,3C", in order.
func partsIn(list string) []string {
	parts := strings.Fields(strings.ToUpper(strings.ReplaceAll(list, ",", " ")))
	slices.Sort(parts)
	return slices.Compact(parts)
}

// apply returns the chosen tests of a lab. Without -part, it leaves out the bonus parts that are not known to be begun,
// unless no test would remain.
func (c choice) apply(l lab, bin *binary) (tests []string, leftOut map[attempt.State][]string, err error) {
	tests, err = l.choose(bin.tests, c.part, c.run)
	if err != nil || c.part != "" {
		return tests, nil, err
	}
	bonus, err := l.bonusParts()
	if err != nil || bonus == nil {
		return tests, nil, err
	}
	attempts, err := l.attempts()
	if err != nil {
		return nil, nil, err
	}
	leftOut = make(map[attempt.State][]string)
	written := slices.Clone(tests)
	for _, part := range l.partsOf(tests) {
		if state := attempts[part].State; state != attempt.Begun && slices.Contains(bonus, part) {
			leftOut[state] = append(leftOut[state], part)
			written = slices.DeleteFunc(written, func(test string) bool { return l.partOf(test) == part })
		}
	}
	if len(written) == 0 {
		return tests, nil, nil
	}
	return written, leftOut, nil
}

// choose returns the tests of the parts in a list whose names match a regular expression. Both may be "". The
// tests are in the order of their parts, and the student's own ones are the last of each part.
func (l lab) choose(tests []string, list, run string) ([]string, error) {
	re, err := regexp.Compile(run)
	if err != nil {
		return nil, fmt.Errorf("-run %s: %w", run, err)
	}
	if len(tests) == 0 {
		return nil, fmt.Errorf("%s has no tests", l.name)
	}
	parts, all := partsIn(list), l.partsOf(tests)
	for _, part := range parts {
		if !slices.Contains(all, part) {
			return nil, l.noPart(part, all)
		}
	}
	var chosen []string
	for _, test := range tests {
		if (len(parts) == 0 || slices.Contains(parts, l.partOf(test))) && re.MatchString(test) {
			chosen = append(chosen, test)
		}
	}
	if len(chosen) == 0 {
		where := strings.TrimSpace(l.name + " " + list)
		return nil, fmt.Errorf("no test in %s matches %q; the tests are: %s", where, run, strings.Join(tests, ", "))
	}
	slices.SortStableFunc(chosen, func(a, b string) int {
		return cmp.Or(strings.Compare(l.partOf(a), l.partOf(b)), ownLast(a, b))
	})
	return chosen, nil
}

// partsOf returns the parts of some tests, in order.
func (l lab) partsOf(tests []string) (parts []string) {
	for _, test := range tests {
		if part := l.partOf(test); part != "" {
			parts = append(parts, part)
		}
	}
	slices.Sort(parts)
	return slices.Compact(parts)
}

// ownLast compares two tests so that the student's tests come after the course's.
func ownLast(a, b string) int {
	switch aOwn, bOwn := strings.HasPrefix(a, "TestOwn"), strings.HasPrefix(b, "TestOwn"); {
	case aOwn == bOwn:
		return 0
	case aOwn:
		return 1
	}
	return -1
}

// splitFurther separates the further tests from the others, if there are others.
func (l lab) splitFurther(tests []string) (first, further []string) {
	for _, test := range tests {
		if course.IsFurther(test) && !l.isProject() {
			further = append(further, test)
		} else {
			first = append(first, test)
		}
	}
	if first == nil {
		return further, nil
	}
	return first, further
}
