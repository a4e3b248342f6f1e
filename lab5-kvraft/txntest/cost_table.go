package txntest

import (
	"fmt"
	"math"
	"strconv"
	"strings"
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
	heading := []string{"design"}
	for _, cost := range c.Transactions {
		verb := "read"
		if strings.Contains(cost.Keys, "*") {
			verb = "write"
		}
		heading = append(heading, fmt.Sprint(verb, " ", cost.Shards))
	}
	rows := [][]string{append(heading, "commits/s"), append([]string{"yours"}, c.cells()...)}
	lines := []string{"Round trips/requests/saves on 1, 2 or 4 shards, and commits/s under conflicts:"}
	for _, row := range append(rows, ourCosts...) {
		line := fmt.Sprintf("  %-15s", row[0])
		for _, cell := range row[1:] {
			line += fmt.Sprintf(" %10s", cell)
		}
		lines = append(lines, line)
	}
	return lines
}

func (c Costs) cells() (cells []string) {
	for _, cost := range c.Transactions {
		cells = append(cells, rounded(cost.RoundTrips)+"/"+rounded(cost.Requests)+"/"+rounded(cost.Saves))
	}
	return append(cells, fmt.Sprintf("%.0f", c.CommitsPerSecond))
}

// rounded returns a mean with one decimal if it is below 10, and without any otherwise.
func rounded(mean float64) string {
	if mean >= 10 {
		mean = math.Round(mean)
	}
	return strconv.FormatFloat(math.Round(mean*10)/10, 'f', -1, 64)
}
