package own_test

import (
	"flag"
	"sync"
	"testing"

	own "course/lab4-own"
)

// Two flags of simtest.
var (
	_ = flag.Uint64("sim.seed", 0, "")
	_ = flag.String("sim.trace", "", "")
	_ = flag.String("sim.journal", "", "")
	_ = flag.Bool("sim.log", false, "")
	_ = flag.Int("sim.shrink", 0, "")
)

func TestEasy4A(t *testing.T) { new(own.Box).Set(1) }

func TestOwnEasy4B(t *testing.T) { new(own.Box).Set(2) }

func TestRaces4C(t *testing.T) {
	box := new(own.Box)
	var both sync.WaitGroup
	for range 2 {
		both.Go(func() { box.Set(3) })
	}
	both.Wait()
}
