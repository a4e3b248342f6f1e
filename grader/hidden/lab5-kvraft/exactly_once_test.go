package kvraft_test

import (
	"testing"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labrpc/simtest"
)

// Commands from many clients (twenty, or hundreds) are committed together. Each client must get the result of its own
// command.
func TestManyClientsAtOnce5A(t *testing.T) {
	clients := simtest.Rarely(t, 500, 20)
	onLogs(t, 1, func(s *stage) {
		s.Tolerate = kvtest.AnySlip
		s.Log(0).Lead(1)
		s.Client().Do(0, 1, kvtest.Put("y", "")) // now the server has noticed that it is the leader
		var asked []*kvtest.Asked
		for range clients {
			asked = append(asked, s.Client().Ask(0, 1, kvtest.Append("x", "a")))
		}
		s.Settle()
		versions := make(map[kvapi.Version]*kvtest.Asked)
		for _, a := range asked {
			s.ExpectDone(a)
			v := s.Result(a).Version
			if v < 1 || v > kvapi.Version(clients) {
				s.Failf(kvtest.AnswersItsOwn, "%v, which replied version %d; expected a version from 1 to %d",
					a, v, clients)
			}
			if other := versions[v]; other != nil {
				s.Failf(kvtest.AnswersItsOwn, "%v and %v, which replied version %d to both", other, a, v)
			}
			versions[v] = a
		}
	})
}
