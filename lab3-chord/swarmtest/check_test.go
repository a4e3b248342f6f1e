package swarmtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// A swarmStory has the messages of a swarm. Peers 1 and 2 have all chunks, peer 9 is
// scripted, and an uplink takes a second for a chunk.
type swarmStory struct {
	tracetest.Story
	file  [][]byte
	calls int64
}

// tellSwarm returns the rule that the checker reports for a story, or "".
func tellSwarm(t *testing.T, f func(s *swarmStory)) string {
	meta, file := swarmtest.NewFile("film", 24, false)
	held := map[labrpc.NodeID][][]byte{1: file, 2: file}
	for p := labrpc.NodeID(3); p <= 9; p++ {
		held[p] = nil
	}
	o := chordapi.UsualSwarm()
	o.Uplink = time.Second
	s := &swarmStory{Story: tracetest.NewStory(t, swarmtest.NewSwarmChecker(meta, o, held, 9)), file: file}
	f(s)
	return tracetest.Rule(t, s.Violation)
}

// passes adds a message that arrives after 10 ms.
func (s *swarmStory) passes(call int64, reply bool, from, to int, method string, content any) {
	e := trace.Event{Kind: trace.Send, Node: from, From: from, To: to, Call: call, Reply: reply,
		Method: "Torrent." + method}
	sent := e
	sent.Payload = s.Payload(content)
	e.Cause = s.Add(sent)
	s.Now += 10 * time.Millisecond
	e.Kind, e.Node = trace.Deliver, to
	s.Add(e)
}

// says adds a request.
func (s *swarmStory) says(from, to int, method string, args any) {
	s.calls++
	s.passes(s.calls, false, from, to, method, args)
}

func (s *swarmStory) unchoke(from int, peers ...int) {
	for _, to := range peers {
		s.says(from, to, "Unchoke", &chordapi.UnchokeArgs{})
	}
}

func (s *swarmStory) choke(from, to int) { s.says(from, to, "Choke", &chordapi.ChokeArgs{}) }
func (s *swarmStory) have(from, to int, chunks ...int) {
	s.says(from, to, "Have", &chordapi.HaveArgs{Chunks: chunks})
}

// requests adds a request for a chunk. The returned function adds the reply.
func (s *swarmStory) requests(from, to, chunk int) (answer func(data []byte)) {
	s.says(from, to, "Request", &chordapi.RequestArgs{Chunk: chunk})
	call := s.calls
	return func(data []byte) {
		s.passes(call, true, to, from, "Request", &chordapi.RequestReply{Data: data})
	}
}

// gets adds a request for a chunk and its reply, after the time that the uplink takes.
func (s *swarmStory) gets(from, to, chunk int) {
	answer := s.requests(from, to, chunk)
	s.Now += time.Second
	answer(s.file[chunk])
}

func TestSwarmChecker(t *testing.T) {
	bad := []byte("something else")
	for _, c := range []struct {
		name  string
		story func(s *swarmStory)
		rule  string
	}{
		{"a chunk is passed on", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.gets(3, 1, 0)
			s.have(3, 4, 0)
			s.unchoke(3, 4)
			s.gets(4, 3, 0)
		}, ""},
		{"a scripted peer may send anything", func(s *swarmStory) {
			s.have(9, 3, 0, 1, 2, 3)
			s.unchoke(9, 3)
			s.requests(3, 9, 1)(bad)
			s.requests(9, 1, 1)(nil)
		}, ""},
		{"a Have for a missing chunk", func(s *swarmStory) {
			s.have(1, 3, 0)
			s.have(3, 4, 0)
		}, swarmtest.SenderHasIt},
		{"a missing chunk in a bitfield", func(s *swarmStory) {
			s.says(3, 4, "Handshake", &chordapi.HandshakeArgs{Have: []bool{false, true}})
		}, swarmtest.SenderHasIt},
		{"a missing chunk in the reply to a Handshake", func(s *swarmStory) {
			s.says(4, 3, "Handshake", &chordapi.HandshakeArgs{})
			s.passes(s.calls, true, 3, 4, "Handshake", &chordapi.HandshakeReply{Have: []bool{true}})
		}, swarmtest.SenderHasIt},
		{"a Have before the chunk has arrived", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.requests(3, 1, 0)
			s.have(3, 4, 0)
		}, swarmtest.SenderHasIt},
		{"a Have for a corrupted chunk", func(s *swarmStory) {
			s.unchoke(9, 3)
			s.requests(3, 9, 1)(bad)
			s.have(3, 4, 1)
		}, swarmtest.ChunksAreChecked},
		{"a correct copy after a corrupted one", func(s *swarmStory) {
			s.unchoke(9, 3)
			s.requests(3, 9, 1)(bad)
			s.unchoke(1, 3)
			s.gets(3, 1, 1)
			s.have(3, 4, 1)
		}, ""},
		{"a seed sends wrong data", func(s *swarmStory) {
			s.unchoke(1, 3)
			answer := s.requests(3, 1, 1)
			s.Now += time.Second
			answer(bad)
		}, swarmtest.ChunksAreChecked},
		{"a chunk is sent too early", func(s *swarmStory) {
			s.unchoke(1, 3)
			answer := s.requests(3, 1, 0)
			s.Now += 900 * time.Millisecond
			answer(s.file[0])
		}, swarmtest.UplinkIsALine},
		{"two chunks one after another", func(s *swarmStory) {
			s.unchoke(1, 3, 4)
			one, two := s.requests(3, 1, 0), s.requests(4, 1, 0)
			s.Now += time.Second
			one(s.file[0])
			s.Now += 990 * time.Millisecond
			two(s.file[0])
		}, ""},
		{"two chunks at the same time", func(s *swarmStory) {
			s.unchoke(1, 3, 4)
			one, two := s.requests(3, 1, 0), s.requests(4, 1, 0)
			s.Now += time.Second
			one(s.file[0])
			two(s.file[0])
		}, swarmtest.UplinkIsALine},
		{"four unchoked neighbours", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6)
			s.Now += time.Minute
			s.have(1, 3, 0)
		}, ""},
		{"an Unchoke shortly before a Choke", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6, 7)
			s.choke(1, 3)
			s.Now += time.Minute
			s.have(1, 3, 0)
		}, ""},
		{"one of five unchoked neighbours has crashed", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6)
			s.Add(trace.Event{Kind: trace.Crash, Node: 4})
			s.unchoke(1, 7)
			s.Now += time.Minute
			s.have(1, 3, 0)
		}, ""},
		{"an Unchoke to a crashed neighbour", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6)
			s.Add(trace.Event{Kind: trace.Crash, Node: 4})
			s.unchoke(1, 4)
			s.unchoke(1, 7)
			s.Now += time.Minute
			s.have(1, 3, 0)
		}, ""},
		{"a crash before the Choke of another neighbour", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6, 7)
			s.Add(trace.Event{Kind: trace.Crash, Node: 4})
			s.Now += time.Minute
			s.have(1, 3, 0)
		}, ""},
		{"five unchoked neighbours, one after a restart", func(s *swarmStory) {
			s.Add(trace.Event{Kind: trace.Crash, Node: 4})
			s.Add(trace.Event{Kind: trace.Restart, Node: 4})
			s.unchoke(1, 3, 4, 5, 6, 7)
			s.Now += time.Second
			s.have(1, 3, 0)
		}, swarmtest.UnchokeSlots},
		{"five unchoked neighbours", func(s *swarmStory) {
			s.unchoke(1, 3, 4, 5, 6, 7)
			s.Now += time.Second
			s.have(1, 3, 0)
		}, swarmtest.UnchokeSlots},
		{"a request without an Unchoke", func(s *swarmStory) {
			s.requests(3, 1, 0)
		}, swarmtest.ChokedGetNothing},
		{"a request long after a Choke", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.choke(1, 3)
			s.Now += time.Second
			s.requests(3, 1, 0)
		}, swarmtest.ChokedGetNothing},
		{"a Choke while a request is under way", func(s *swarmStory) {
			s.unchoke(1, 3)
			answer := s.requests(3, 1, 0)
			s.choke(1, 3)
			s.Now += time.Second
			answer(s.file[0])
		}, ""},
		{"a reply to a crashed peer", func(s *swarmStory) {
			s.unchoke(1, 3)
			answer := s.requests(3, 1, 0)
			s.Add(trace.Event{Kind: trace.Crash, Node: 3})
			s.Now += time.Second
			answer(s.file[0])
		}, ""},
		{"a chunk for a peer without an Unchoke", func(s *swarmStory) {
			answer := s.requests(9, 1, 0)
			s.Now += time.Second
			answer(s.file[0])
		}, swarmtest.ChokedGetNothing},
		{"a chunk for a choked peer", func(s *swarmStory) {
			s.unchoke(1, 9)
			s.choke(1, 9)
			s.Now += time.Second
			answer := s.requests(9, 1, 0)
			s.Now += time.Second
			answer(s.file[0])
		}, swarmtest.ChokedGetNothing},
		{"one request to each of two neighbours", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.unchoke(2, 3)
			s.requests(3, 1, 0)
			s.requests(3, 2, 1)
		}, ""},
		{"the same chunk from two neighbours", func(s *swarmStory) {
			s.have(2, 3, 0, 1, 2, 3)
			s.unchoke(1, 3)
			s.unchoke(2, 3)
			s.requests(3, 1, 0)
			s.requests(3, 2, 0)
		}, swarmtest.RarestFirst},
		{"the same chunk from another neighbour after a Choke", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.unchoke(2, 3)
			s.have(2, 3, 0, 1, 2, 3)
			s.requests(3, 1, 0)
			s.choke(1, 3)
			s.requests(3, 2, 0)
		}, ""},
		{"the same chunk from another neighbour after a request to a crashed one", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.unchoke(2, 3)
			s.have(2, 3, 0, 1, 2, 3)
			s.Add(trace.Event{Kind: trace.Crash, Node: 1})
			s.requests(3, 1, 0)
			s.requests(3, 2, 0)
		}, ""},
		{"the same chunk from two neighbours at the end of a download", func(s *swarmStory) {
			s.unchoke(1, 3)
			for chunk := range 10 {
				s.gets(3, 1, chunk)
			}
			s.unchoke(2, 3)
			s.have(2, 3, 20, 21, 22, 23)
			s.requests(3, 1, 20)
			s.requests(3, 2, 20)
		}, ""},
		{"two requests to one neighbour", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.requests(3, 1, 0)
			s.requests(3, 1, 1)
		}, swarmtest.OneAtATime},
		{"a new request after the neighbour has restarted", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.requests(3, 1, 0)
			s.Add(trace.Event{Kind: trace.Crash, Node: 1})
			s.Add(trace.Event{Kind: trace.Restart, Node: 1})
			s.unchoke(1, 3)
			s.requests(3, 1, 0)
		}, ""},
		{"a Have after a restart", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.gets(3, 1, 0)
			s.Add(trace.Event{Kind: trace.Crash, Node: 3})
			s.Add(trace.Event{Kind: trace.Restart, Node: 3})
			s.have(3, 4, 0)
		}, swarmtest.SenderHasIt},
		{"a request after a restart", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.Add(trace.Event{Kind: trace.Crash, Node: 3})
			s.Add(trace.Event{Kind: trace.Restart, Node: 3})
			s.requests(3, 1, 0)
		}, swarmtest.ChokedGetNothing},
		{"a new request after a timeout", func(s *swarmStory) {
			s.unchoke(1, 3)
			s.requests(3, 1, 0)
			s.Add(trace.Event{Kind: trace.Timeout, Node: 3, From: 3, To: 1, Call: s.calls, Method: "Torrent.Request"})
			s.requests(3, 1, 0)
		}, ""},
	} {
		t.Run(c.name, func(t *testing.T) { require.Equal(t, c.rule, tellSwarm(t, c.story)) })
	}
}

// The bounds are calculated by hand. (Kumar and Ross 2006)
func TestSwarmBound(t *testing.T) {
	for _, c := range []struct {
		chunks, seeds, leechers int
		want                    time.Duration
	}{
		{100, 1, 1, 100 * time.Second},
		{100, 1, 9, 100 * time.Second}, // 900 chunks by ten lines would take 90 seconds
		{100, 2, 8, 80 * time.Second},
		{100, 10, 10, 50 * time.Second},
	} {
		require.Equal(t, c.want, swarmtest.SwarmBound(c.chunks, c.seeds, c.leechers, time.Second))
	}
}
