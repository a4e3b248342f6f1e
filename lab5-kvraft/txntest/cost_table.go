package txntest

import (
	"fmt"
	"strings"

	"distlabs/labrpc/result"
)

// ourCosts holds the rows of the course's three designs, in the order of [Costs.table]. A test of the course checks that
// they are current.
var ourCosts = []result.Design{
	{Name: "wound-wait", Values: []float64{1, 1, 3, 2, 3, 5, 2, 3, 5, 2, 7, 9, 49}},
	{Name: "optimistic", Values: []float64{3, 3, 2, 2, 4, 0, 3, 6, 4, 3, 12, 8, 11}},
	{Name: "timestamp order", Values: []float64{1, 1, 1, 2, 6, 6, 2, 6, 6, 2, 28, 28, 98}},
}

// ourGroupCosts is like ourCosts for part 5R, on the course's Raft.
var ourGroupCosts = []result.Design{
	{Name: "ordered queues", Values: []float64{3, 1, 2, 5, 3, 5, 5, 3, 5, 9, 7, 9, 8}},
	{Name: "wound-wait", Values: []float64{4, 1, 4, 4.1, 3, 6, 4.1, 3, 6, 4.1, 7, 10, 12}},
}

// table compares the costs with those of the course's designs, in at most six lines that fit 80 columns.
func (c Costs) table(l layout) result.Costs {
	table := result.Costs{
		Caption: "Round trips/requests/saves on 1, 2 or 4 shards, and commits/s under conflicts:",
		Ours:    ourCosts,
	}
	saves := "saves"
	if l.isReplicated() {
		table.Caption = "Round trips/requests/log entries on 1, 2 or 4 shards; commits/s under conflicts:"
		table.Ours, saves = ourGroupCosts, "log entries"
	}
	add := func(column, name string, value float64) {
		table.Measures = append(table.Measures, result.Measure{Column: column, Name: name})
		table.Own = append(table.Own, value)
	}
	for _, cost := range c.Transactions {
		verb := "read"
		if strings.Contains(cost.Keys, "*") {
			verb = "write"
		}
		column := fmt.Sprint(verb, " ", cost.Shards)
		add(column, "round trips", cost.RoundTrips)
		add(column, "requests", cost.Requests)
		add(column, saves, cost.Saves)
	}
	add("commits/s", "", c.CommitsPerSecond)
	return table
}
