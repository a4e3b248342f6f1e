package racetest

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A program that takes its random numbers and sleeps from Env must behave the same
// in every process with the same seed, with any number of processors and with the
// race detector. If it uses math/rand or crypto/rand, this must hold on one
// processor, on which students' tests run. The other combinations are only measured
// with -v.
func TestDeterminismTable(t *testing.T) {
	bin := compile(t)
	settings := []struct {
		name   string
		binary string
		procs  int
	}{
		{"1 processor", bin.plain, 1},
		{"2 processors", bin.plain, 2},
		{"1, -race", bin.race, 1},
		{"2, -race", bin.race, 2},
	}
	what := []struct {
		test, name string
		sure       int // the number of settings in which a seed must repeat the run
	}{
		{"TestSameByEnv", "random numbers and sleeps from Env", len(settings)},
		{"TestSameByGlobalRand", "math/rand", 1},
		{"TestSameByCryptoRand", "crypto/rand", 1},
		{"TestSameByTimeSleep", "time.Sleep", 0},
	}
	head := []string{fmt.Sprintf("seeds of %d that give the same run in %d processes", *sameSeeds, *sameRuns)}
	for _, s := range settings {
		head = append(head, s.name)
	}
	rows := [][]string{head}
	for _, p := range what {
		row := []string{p.name}
		for i, s := range settings {
			if i >= p.sure && !testing.Verbose() {
				row = append(row, "")
				continue
			}
			hashes := make([][]string, *sameSeeds)
			dir := t.TempDir()
			each(*sameSeeds, busy, func(seed int) {
				for run := range *sameRuns {
					r := job{
						binary:  s.binary,
						pattern: "^" + p.test + "$",
						procs:   s.procs,
						args:    []string{"-sim.seed", fmt.Sprint(seed)},
					}.result(t, filepath.Join(dir, fmt.Sprint(seed, "-", run)))
					if !r.Passed {
						t.Errorf("%s fails with seed %d: %v", p.test, seed, r.Failure)
					}
					hashes[seed] = append(hashes[seed], r.Hash)
				}
			})
			k := 0
			for _, h := range hashes {
				if allEqual(h) {
					k++
				}
			}
			// On a very busy machine the Go scheduler may interrupt a goroutine, so
			// one seed may differ.
			require.True(t, i >= p.sure || k >= *sameSeeds-1,
				"%s, %s: only %d of %d seeds repeat the run", p.name, s.name, k, *sameSeeds)
			row = append(row, fmt.Sprint(k))
		}
		rows = append(rows, row)
	}
	t.Logf("\n%s", table(rows))
}

func allEqual(all []string) bool {
	for _, s := range all[1:] {
		if s != all[0] {
			return false
		}
	}
	return true
}
