package txntest

import (
	"fmt"
	"strings"

	"distlabs/labrpc/blackbox"
)

// ourCosts holds the rows of the course's three designs, as [Costs.cells] gives them. A test of the course checks that
// they are current.
var ourCosts = [][]string{
	{"wound-wait", "1/1/3", "2/3/5", "2/3/5", "2/7/9", "49"},
	{"optimistic", "3/3/2", "2/4/0", "3/6/4", "3/12/8", "11"},
	{"timestamp order", "1/1/1", "2/6/6", "2/6/6", "2/28/28", "98"},
}

// table compares the costs with those of the course's designs, in six lines that fit 80 columns.
func (c Costs) table() []string {
	var heading []string
	for _, cost := range c.Transactions {
		verb := "read"
		if strings.Contains(cost.Keys, "*") {
			verb = "write"
		}
		heading = append(heading, fmt.Sprint(verb, " ", cost.Shards))
	}
	table := blackbox.CostTable{
		Caption: "Round trips/requests/saves on 1, 2 or 4 shards, and commits/s under conflicts:",
		Columns: append(heading, "commits/s"),
		Ours:    ourCosts,
	}
	return table.Lines(c.cells())
}

func (c Costs) cells() (cells []string) {
	for _, cost := range c.Transactions {
		cells = append(cells, fmt.Sprintf("%s/%s/%s",
			blackbox.Rounded(cost.RoundTrips), blackbox.Rounded(cost.Requests), blackbox.Rounded(cost.Saves)))
	}
	return append(cells, fmt.Sprintf("%.0f", c.CommitsPerSecond))
}
