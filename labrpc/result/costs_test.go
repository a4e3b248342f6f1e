package result

import (
	"slices"
	"testing"
)

func TestCostsShareCells(t *testing.T) {
	costs := &Costs{
		Caption:  "Costs:",
		Measures: []Measure{{"write", "requests"}, {"write", "saves"}, {Column: "kB"}},
		Own:      []float64{2.04, 3.26, 10.5},
		Ours:     []Design{{"our design", []float64{1, 1, 0}}},
	}
	want := []string{
		"Costs:",
		"  design          write         kB",
		"  yours           2/3.3         11",
		"  our design        1/1          0",
	}
	if got := costs.Lines(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
