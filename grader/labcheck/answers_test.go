package labcheck

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks/markstest"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/why"
)

// solutionOf returns a program with this number of statements.
func solutionOf(name string, statements int) Solution {
	text := "package lab\n\nvar n int\n\nfunc count() {\n" + strings.Repeat("\tn++\n", statements) + "}\n"
	return Solution{Name: name, Lab: &markstest.Toys()[0], Files: map[string][]byte{"count.go": []byte(text)}}
}

// A larger number of statements includes those of a smaller one, so that a measurement can continue. Each solution
// has its share.
func TestDrawnStatements(t *testing.T) {
	m := Answers{
		Solutions: []Solution{solutionOf("", 20), solutionOf("small", 2), solutionOf("large", 200)},
		Only:      regexp.MustCompile(""),
		Seed:      7,
	}
	draw := func(count int) (lines [][]int) {
		m.Count = count
		subjects, all, err := m.draw()
		require.NoError(t, err)
		sum := 0
		for _, s := range subjects {
			var of []int
			for _, st := range s.drawn {
				of = append(of, st.Line)
			}
			lines = append(lines, of)
			sum += len(of)
		}
		require.Equal(t, all, sum)
		return lines
	}
	few, more := draw(8), draw(30)
	require.Equal(t, []int{3, 2, 3}, []int{len(few[0]), len(few[1]), len(few[2])})
	require.Equal(t, []int{14, 2, 14}, []int{len(more[0]), len(more[1]), len(more[2])})
	for i := range few {
		require.Equal(t, few[i], more[i][:len(few[i])])
	}
	require.Len(t, draw(0)[2], 200)
	require.Len(t, draw(1000)[2], 200)
	m.Seed++
	require.NotEqual(t, few, draw(8))
}

// An answer without enough time is not one that no failure was found.
func TestTallyOfAnswers(t *testing.T) {
	tally := tally{kinds: make(map[string]int)}
	tally.add(&why.Answer{Kind: why.Safety, Failure: new(result.Failure)}, false)
	tally.add(&why.Answer{Kind: why.Nothing, Tried: why.Tried{Unfinished: 1}}, false)
	tally.add(&why.Answer{Kind: why.Nothing}, false)
	tally.add(&why.Answer{Kind: why.Nothing}, true)
	var out strings.Builder
	tally.print(&out)
	require.Contains(t, out.String(), "1 of 4 statements and conditions have an answer (25%)")
	require.Contains(t, out.String(), "no failure was found for 2 statements; removing 1 of them does fail a "+
		"test\nnot finished: 1\n")
}
