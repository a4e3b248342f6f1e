// Package diagnose explains a failure that the simulator has already decided, such as a stopped clock or an endless
// loop. Each function takes events or goroutines, and returns words:
//
//	e := diagnose.Freeze(stuck, all, hasSources)
//	fmt.Println(e.Text) // "the Vote handler on node 1 waits at vote.go:20, for a locked mutex. …"
//
// A diagnosis can't change a verdict. This package imports neither the simulator nor package result, so it can't reach
// a run, or name a failure's cause or rule. Only the explanations of locks and loops also read the student's files.
package diagnose

import (
	"fmt"
	"slices"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
)

// An Explanation holds the words of a failure.
type Explanation struct {
	Text   string   // what happened, in one sentence
	Nodes  []int    // the nodes involved
	Detail []string // further lines about what happened
	Why    string   // what to do
}

// mostLines is the maximum length of a list of goroutines.
const mostLines = 6

func atMost(lines []string) []string {
	if len(lines) > mostLines+1 {
		return say.FirstFew(lines, mostLines, "… and %d more.")
	}
	return lines
}

// counted returns a sentence for each place, with its number if it is greater than 1.
func counted(places map[string]int) []string {
	var lines []string
	for text, count := range places {
		if count > 1 {
			text = fmt.Sprintf("%s (%d such goroutines)", text, count)
		}
		lines = append(lines, say.Sentence(text))
	}
	slices.Sort(lines)
	return atMost(lines)
}

// subject returns the name of a goroutine in a sentence.
func subject(g *goroutines.Goroutine) string {
	switch h := g.Handler(); {
	case h != nil:
		return fmt.Sprintf("the %s handler on node %d", h.Name(), g.Node)
	case g.Node >= 0:
		return fmt.Sprintf("a goroutine on node %d", g.Node)
	case g.RunsTest():
		return "the test"
	}
	return "a goroutine"
}

func nodesOf(gs ...goroutines.Goroutine) (nodes []int) {
	for _, g := range gs {
		if g.Node >= 0 && !slices.Contains(nodes, g.Node) {
			nodes = append(nodes, g.Node)
		}
	}
	slices.Sort(nodes)
	return nodes
}
