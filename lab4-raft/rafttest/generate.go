package rafttest

import (
	"slices"
	"testing"

	"distlabs/lab4-raft/internal/solotest"
	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/simtest"
)

// generate makes the runs of [Options.Generated]. test may be nil; otherwise they follow it, and a failure is a note.
func generate(t *testing.T, maker Maker[raftapi.Raft], steps int, test func(*testing.T)) {
	t.Helper()
	parts := []string{"4A", "4B", "4C", "4D"}
	i := slices.IndexFunc(parts, func(part string) bool { return ofPart(t.Name(), part) })
	if i < 0 {
		t.Fatalf("the name of a generated test must end in 4A, 4B, 4C or 4D, and %s does not", t.Name())
	}
	g := solotest.Generator(solotest.Config{Part: parts[i], Make: maker, Decode: states.decode, Options: soloOptions})
	if test == nil {
		simtest.Generate(t, steps, g)
		return
	}
	simtest.Advise(t, simtest.Advice{Steps: steps, Generator: g, Again: "TestFurtherGenerated" + parts[i]}, test)
}

// soloOptions returns the options of a generated run.
func soloOptions(servers int) simtest.Options {
	return simtest.Options{
		Lab:    lab,
		Rules:  Rules,
		Nodes:  servers,
		Names:  simtest.Numbered("server", 0, servers),
		Limits: simtest.Limits{Events: 200_000},
	}
}
