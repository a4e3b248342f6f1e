package fields_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc/internal/fields"
)

type peer struct {
	successor   chordapi.Contact
	predecessor *chordapi.Contact
}

func TestAContactIsOneValue(t *testing.T) {
	w := fields.Start(fields.Options{Lab: "fields_test", Now: func() fields.Moment { return fields.Moment{} }, Node: func() int { return 0 }})
	defer w.Stop()
	p := new(peer)
	fields.Add(0, p, func() bool { return true })
	w.Look()
	p.successor = chordapi.Contact{ID: chordapi.ID{Hi: 1 << 30, Mid: 1 << 60, Lo: 1 << 61}, Machine: 4}
	p.predecessor = &chordapi.Contact{ID: chordapi.ID{Lo: 6}, Machine: 2}
	fields.Wrote(p, "", true, 0, 0)
	w.Look()
	var changes []string
	for _, c := range w.Groups()[1].Changes {
		changes = append(changes, c.String())
	}
	require.Equal(t, []string{"successor node 0 (ID 0) → node 4", "predecessor nil → node 2 (ID 6)"}, changes)
}
