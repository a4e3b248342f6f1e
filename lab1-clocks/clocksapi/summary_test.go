package clocksapi

import (
	"testing"
	"time"
)

func TestAReplyReadsTheSameInEveryTimeZone(t *testing.T) {
	reply := ReadReply{Time: time.Unix(4, 0).In(time.FixedZone("west", -5*60*60))}
	if got, want := reply.String(), "it is 00:00:04.000000"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
