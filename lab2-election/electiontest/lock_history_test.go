package electiontest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/labrpc/trace"
)

// historyOf returns a history of process 1. Q2, G2 and R2 are the REQUEST, GRANT and RELEASE with number 2. Each message
// is acknowledged before the next one is sent, unless it ends with "?", which means that it is lost.
func historyOf(messages string) *lockHistory {
	h := newLockHistory(nil)
	for i, m := range strings.Fields(messages) {
		key := lockMessage{lockMethods[strings.IndexByte("QGR", m[0])], request{1, int64(m[1] - '0')}}
		id := int64(3 * i)
		call := &trace.Call{Event: &trace.Event{ID: id, From: 1}}
		if !strings.HasSuffix(m, "?") {
			call.Arrived, call.Returned = &trace.Event{ID: id + 1}, &trace.Event{ID: id + 2}
		}
		if h.sent[key] == nil {
			h.order = append(h.order, key)
		}
		h.sent[key] = append(h.sent[key], call)
	}
	return h
}

func TestWhichMessageHasTheWrongNumber(t *testing.T) {
	for _, c := range []struct {
		name, messages   string
		request, release bool
	}{
		{name: "a reused number", messages: "Q1 G1 R1 Q1", request: true},
		{name: "the next number", messages: "Q1 G1 R2 Q2", release: true},
		{name: "no number", messages: "Q1 G1 R0 Q2", release: true},
		{name: "always the first number", messages: "Q1 G1 R1 Q2 G2 R1 Q3", release: true},
		{name: "resent with the next number", messages: "Q1 G1 R1? Q2? R2 Q2", release: true},
		{name: "resent with the next number twice", messages: "Q1 G1 R1 Q2 R2 G2 R2? Q3 R3", release: true},
		{name: "a harmless RELEASE and a lost GRANT", messages: "Q1 G1 R1 Q2? R2 Q2 G2?"},
		{name: "a lost RELEASE", messages: "Q1 G1 R1? Q2"},
		{name: "an old RELEASE is resent", messages: "Q1 G1 R1 R1? Q2 G2 R1"},
		{name: "a late GRANT is accepted", messages: "Q1 G1 R1 Q2 G1 R2 Q3 G2 R3"},
		{name: "an old request is granted again", messages: "Q1 G1 R1 Q2 G2 R2 Q1 G1"},
		{name: "no messages"},
	} {
		h := historyOf(c.messages)
		_, requests := h.reused(1)
		_, releases := h.misnumbered()
		assert.Equal(t, c.request, requests != nil, "%s: the REQUEST is blamed", c.name)
		assert.Equal(t, c.release, releases != nil, "%s: the RELEASE is blamed", c.name)
	}
}
