package racetest

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
)

// The race detector must report nothing for programs without a race, although it
// does not see how the network synchronises them.
func TestNoFalseAlarm(t *testing.T) {
	bin := compile(t)
	settings := []struct {
		name  string
		seeds int
		procs int
		args  []string
	}{
		{"bubble, 2 processors", *cleanSeeds, 2, nil},
		{"bubble, 1 processor", *cleanSeeds, 1, nil},
		{"wall clock", max(2, *cleanSeeds/100), 2, []string{"-sim.realtime"}},
	}
	programs := []struct {
		test, what string
		fails      bool // for another reason than a race
	}{
		{"TestCleanMembers", "five busy nodes, all kinds of faults", false},
		{"TestCleanClassic", "the classic interface", false},
		{"TestCleanChance", "math/rand and crypto/rand", false},
		{"TestCleanMisuse", "panics in handlers, unknown methods", true},
	}
	const atOnce = 20 // seeds in one process
	head := []string{"runs with a false alarm"}
	for _, s := range settings {
		head = append(head, s.name)
	}
	cells := [][]string{head}
	for _, p := range programs {
		row := []string{p.what}
		for _, s := range settings {
			outcomes := make([]outcome, (s.seeds+atOnce-1)/atOnce)
			each(len(outcomes), busy, func(i int) {
				o := order.Order{Mode: order.Row, Results: filepath.Join(t.TempDir(), "row")}
				for seed := i * atOnce; seed < min((i+1)*atOnce, s.seeds); seed++ {
					o.Seeds = append(o.Seeds, uint64(seed))
				}
				outcomes[i] = job{
					binary: bin.race, pattern: "^" + p.test + "$", procs: s.procs,
					args: slices.Concat(s.args, o.Args(), []string{fmt.Sprint("-test.count=", len(o.Seeds))}),
				}.run(t)
			})
			alarms := 0
			for _, o := range outcomes {
				alarms += len(o.races)
				for _, r := range o.races {
					t.Errorf("%s, %s: a false alarm:\n%s", p.test, s.name, r.text)
				}
				mustFail := p.fails && s.args == nil
				require.Equal(t, mustFail, o.failed && len(o.races) == 0, "%s, %s:\n%s", p.test, s.name, o.output)
			}
			row = append(row, fmt.Sprintf("%d of %d", alarms, s.seeds))
		}
		cells = append(cells, row)
	}
	t.Logf("\n%s", table(cells))
}
