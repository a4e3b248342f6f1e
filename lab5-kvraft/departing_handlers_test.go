package kvraft_test

import (
	"time"

	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/trace"
)

// commitAsHandlersGiveUp holds back a commit to measure how long a handler waits. It then commits further commands
// exactly that long after they arrive, and checks each time that the server still executes the next command.
//
// A handler doesn't need to give up, or to wait equally long each time. The run then just tests less.
func commitAsHandlersGiveUp(s *stage, deposes bool) {
	// The seed decides whether the handler or the applier runs first, so each round has an even chance.
	const rounds = 10
	s.Tolerate = kvtest.AnySlip
	log, term := s.Log(0), 1
	requests := &trace.Record{Only: func(e *trace.Event) bool { return e.Method == "KV.Do" }}
	s.Check(requests)

	// propose returns once a new command has reached the server, and the server has been deposed if it should be.
	propose := func() (arrived time.Duration) {
		before := log.Last()
		s.Client().Ask(0, 1, kvtest.Put("x", "a"))
		s.Sleep(ms)
		for deadline := s.Now() + time.Second; log.Last() == before && s.Now() < deadline; {
			s.Sleep(ms)
		}
		if deposes {
			log.Depose()
			term += 2
		}
		return requests.Calls(0).Last().Arrived.At
	}
	expectProgress := func() {
		log.Lead(term)
		s.Client().Do(0, 1, kvtest.Put("y", "b"))
	}

	expectProgress()
	arrived := propose()
	for s.Now() < arrived+12*time.Second && requests.Calls(0).Last().Replied == nil {
		s.Sleep(100 * ms)
	}
	reply := requests.Calls(0).Last().Replied
	if reply == nil {
		return
	}
	expectProgress()
	for range rounds {
		log.CommitAt(propose() + reply.At - arrived)
		s.Sleep(ms)
		expectProgress()
	}
}
