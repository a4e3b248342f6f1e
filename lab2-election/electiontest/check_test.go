package electiontest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab2-election/electionapi"
	"distlabs/lab2-election/electiontest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

func TestHolderChecker(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(s *story)
		rule  string
	}{
		{"one after the other", func(s *story) {
			s.lock(1, "wants")
			s.lock(1, "held")
			s.lock(2, "wants")
			s.lock(1, "free")
			s.lock(2, "held")
			s.lock(2, "free")
			s.lock(2, "held")
		}, ""},
		{"the holder crashes", func(s *story) {
			s.lock(1, "held")
			s.crash(1)
			s.lock(2, "held")
		}, ""},
		{"another state of the same name", func(s *story) {
			s.lock(1, "held")
			s.add(trace.Event{Kind: trace.State, Node: 2, Key: "role", Value: "held"})
		}, ""},
		{"the program shows the lock itself", func(s *story) {
			s.add(trace.Event{Kind: trace.State, Node: 0, Key: "lock", Value: "held"})
			s.lock(1, "held")
		}, ""},
		{"two at once", func(s *story) {
			s.lock(1, "held")
			s.lock(2, "held")
		}, electiontest.AtMostOneHolder},
		{"another process crashes", func(s *story) {
			s.lock(1, "held")
			s.crash(3)
			s.lock(2, "held")
		}, electiontest.AtMostOneHolder},
		{"another process stops waiting", func(s *story) {
			s.lock(1, "held")
			s.lock(3, "free")
			s.lock(2, "held")
		}, electiontest.AtMostOneHolder},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, violated(t, electiontest.NewHolderChecker(), c.story))
		})
	}
}

// Process 1 takes a late GRANT for that of its second request.
func TestHolderCheckerShowsALateGrant(t *testing.T) {
	s := &story{t: t, log: trace.NewLog(trace.Header{}, trace.Options{})}
	s.log.Watch(electiontest.NewHolderChecker())
	s.deliver(1, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 1, Number: 1})
	s.deliver(0, 1, "Client.Grant", &electionapi.GrantArgs{Number: 1})
	s.lock(2, "held")
	s.deliver(1, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 1, Number: 2})
	late := s.send(0, 1, "Client.Grant", &electionapi.GrantArgs{Number: 1})
	s.arrive(late)
	s.lock(1, "held")
	var b *trace.RuleError
	require.ErrorAs(t, s.violation, &b)
	require.Contains(t, b.Evidence, late.ID)
	require.Contains(t, b.Text, "request 2")
	require.Contains(t, b.Text, "request 1")
}

func TestQueueChecker(t *testing.T) {
	request := func(s *story, p labrpc.NodeID, number int64) {
		s.deliver(int(p), 0, "Coordinator.Request", &electionapi.RequestArgs{Process: p, Number: number})
	}
	grant := func(s *story, p int, number int64) {
		s.deliver(0, p, "Client.Grant", &electionapi.GrantArgs{Number: number})
	}
	for _, c := range []struct {
		name  string
		story func(s *story)
		rule  string
	}{
		{"in the order of arrival", func(s *story) {
			request(s, 2, 1)
			request(s, 1, 1)
			request(s, 2, 2)
			grant(s, 2, 1)
			grant(s, 1, 1)
			grant(s, 2, 2)
		}, ""},
		{"duplicate request and grant", func(s *story) {
			request(s, 1, 1)
			request(s, 1, 1)
			grant(s, 1, 1)
			grant(s, 1, 1)
			request(s, 1, 1)
			request(s, 2, 1)
			grant(s, 2, 1)
		}, ""},
		{"two arrive at the same instant", func(s *story) {
			a := s.send(1, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 1, Number: 1})
			b := s.send(2, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 2, Number: 1})
			s.arrive(a)
			s.arrive(b)
			grant(s, 2, 1)
			grant(s, 1, 1)
		}, ""},
		{"the order of arrival counts", func(s *story) {
			a := s.send(1, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 1, Number: 1})
			b := s.send(2, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 2, Number: 1})
			s.arrive(b)
			s.sleep(ms)
			s.arrive(a)
			grant(s, 2, 1)
		}, ""},
		{"last come first served", func(s *story) {
			request(s, 1, 1)
			request(s, 2, 1)
			grant(s, 2, 1)
		}, electiontest.FirstComeFirstServed},
		{"no request", func(s *story) {
			request(s, 1, 1)
			grant(s, 2, 1)
		}, electiontest.GrantAnswersRequest},
		{"the request was lost", func(s *story) {
			s.send(1, 0, "Coordinator.Request", &electionapi.RequestArgs{Process: 1, Number: 1})
			grant(s, 1, 1)
		}, electiontest.GrantAnswersRequest},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, violated(t, electiontest.NewQueueChecker(), c.story))
		})
	}
}

func TestBullyChecker(t *testing.T) {
	elect := func(s *story, from labrpc.NodeID, to int) {
		s.deliver(int(from), to, "Bully.Election", &electionapi.ElectionArgs{From: from})
	}
	takeOver := func(s *story, from labrpc.NodeID, to int) {
		s.deliver(int(from), to, "Bully.TakeOver", &electionapi.TakeOverArgs{From: from})
	}
	victory := func(s *story, from labrpc.NodeID, to int) {
		s.deliver(int(from), to, "Bully.Victory", &electionapi.VictoryArgs{From: from})
	}
	for _, c := range []struct {
		name  string
		story func(s *story)
		rule  string
	}{
		{"all are up", func(s *story) {
			elect(s, 0, 1)
			takeOver(s, 1, 0)
			victory(s, 1, 0)
			victory(s, 1, 2)
		}, ""},
		{"the heaviest is down", func(s *story) {
			s.crash(1)
			victory(s, 2, 0)
		}, ""},
		{"the heaviest has restarted recently", func(s *story) {
			s.crash(1)
			s.sleep(cfg.T1())
			s.restart(1)
			s.sleep(cfg.T1() - ms)
			victory(s, 2, 0)
		}, ""},
		{"the heaviest has restarted long ago", func(s *story) {
			s.crash(1)
			s.restart(1)
			s.sleep(cfg.T1())
			victory(s, 2, 0)
		}, electiontest.HeaviestWins},
		{"the heaviest has restarted after the ELECTION to it", func(s *story) {
			s.crash(1)
			s.send(2, 1, "Bully.Election", &electionapi.ElectionArgs{From: 2})
			s.sleep(10 * ms)
			s.restart(1)
			s.sleep(cfg.T1())
			victory(s, 2, 0)
		}, ""},
		{"the heaviest has restarted before the ELECTION to it", func(s *story) {
			s.crash(1)
			s.restart(1)
			elect(s, 2, 1)
			s.sleep(10 * ms)
			victory(s, 2, 0)
		}, electiontest.HeaviestWins},
		{"a victory at the start while a heavier process is up", func(s *story) {
			victory(s, 2, 0)
		}, electiontest.HeaviestWins},
		{"an ELECTION to a lighter process", func(s *story) {
			elect(s, 1, 2)
		}, electiontest.HeavierOnly},
		{"a TAKE-OVER to a heavier process", func(s *story) {
			elect(s, 0, 2)
			takeOver(s, 0, 2)
		}, electiontest.TakeOverAnswers},
		{"a TAKE-OVER without an ELECTION", func(s *story) {
			takeOver(s, 1, 0)
		}, electiontest.TakeOverAnswers},
		{"two TAKE-OVERs for one ELECTION", func(s *story) {
			elect(s, 0, 1)
			takeOver(s, 1, 0)
			takeOver(s, 1, 0)
		}, electiontest.TakeOverAnswers},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, violated(t, electiontest.NewBullyChecker(cfg), c.story))
		})
	}
}

// Played processes may send any messages, and need not reply.
func TestBullyCheckerOfPlayedProcesses(t *testing.T) {
	require.Empty(t, violated(t, electiontest.NewBullyChecker(cfg, 1), func(s *story) {
		s.deliver(2, 0, "Bully.Victory", &electionapi.VictoryArgs{From: 2})
		s.deliver(1, 0, "Bully.TakeOver", &electionapi.TakeOverArgs{From: 1})
	}))
}

func TestRingChecker(t *testing.T) {
	type election = electionapi.RingElectionArgs
	elect := func(s *story, from, to int, args election) { s.deliver(from, to, "Ring.Election", &args) }
	announce := func(s *story, from, to int, args electionapi.RingCoordinatorArgs) {
		s.deliver(from, to, "Ring.Coordinator", &args)
	}
	around := func(s *story) {
		elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
		elect(s, 1, 2, election{Initiator: 0, Round: 1, List: list(0, 1)})
		elect(s, 2, 0, election{Initiator: 0, Round: 1, List: list(0, 1, 2)})
	}
	told := func(hops int) electionapi.RingCoordinatorArgs {
		return electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0, 1, 2), Hops: hops}
	}
	for _, c := range []struct {
		name  string
		story func(s *story)
		rule  string
	}{
		{"one turn of each message", func(s *story) {
			around(s)
			announce(s, 0, 1, told(1))
			announce(s, 1, 2, told(2))
			announce(s, 2, 0, told(3))
		}, ""},
		{"a successor is down", func(s *story) {
			s.crash(1)
			s.send(0, 1, "Ring.Election", &election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 2, 0, election{Initiator: 0, Round: 1, List: list(0, 2)})
		}, ""},
		{"a second round", func(s *story) {
			around(s)
			elect(s, 0, 1, election{Initiator: 0, Round: 2, List: list(0)})
		}, ""},
		{"one process is up", func(s *story) {
			s.crash(1)
			s.crash(2)
			elect(s, 0, 0, election{Initiator: 0, Round: 1, List: list(0)})
		}, ""},
		{"the initiator has crashed", func(s *story) {
			s.crash(0)
			s.restart(0)
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			s.crash(0)
			s.restart(0)
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
		}, ""},
		{"skips a process that is up", func(s *story) {
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
		}, electiontest.NextThatIsUp},
		{"does not add itself", func(s *story) {
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 1, 2, election{Initiator: 0, Round: 1, List: list(0)})
		}, electiontest.ListIsTheLiving},
		{"adds another", func(s *story) {
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 1, 2, election{Initiator: 0, Round: 1, List: list(0, 1, 2)})
		}, electiontest.ListIsTheLiving},
		{"adds another before itself", func(s *story) {
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 1, 2, election{Initiator: 0, Round: 1, List: list(0, 2, 1)})
		}, electiontest.ListIsTheLiving},
		{"adds itself twice", func(s *story) {
			around(s)
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0, 1, 2, 0)})
		}, electiontest.ListIsTheLiving},
		{"starts with another process on the list", func(s *story) {
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(2, 0)})
		}, electiontest.ListIsTheLiving},
		{"COORDINATOR with another list than the ELECTION", func(s *story) {
			around(s)
			announce(s, 0, 1, electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0, 1)})
		}, electiontest.ListIsTheLiving},
		{"handles its own message when all others are down", func(s *story) {
			s.crash(1)
			s.crash(2)
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
			announce(s, 0, 1, electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0), Hops: 1})
		}, ""},
		{"handles its own message after the last receiver crashes", func(s *story) {
			s.crash(1)
			s.send(0, 2, "Ring.Election", election{Initiator: 0, Round: 1, List: list(0)})
			s.crash(2)
			announce(s, 0, 1, electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0), Hops: 1})
		}, ""},
		{"handles its own message although the last receiver is up", func(s *story) {
			s.crash(1)
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
			announce(s, 0, 1, electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0), Hops: 1})
		}, electiontest.ListIsTheLiving},
		{"handles its own message before trying all others", func(s *story) {
			s.crash(1)
			s.crash(2)
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			announce(s, 0, 1, electionapi.RingCoordinatorArgs{Initiator: 0, Round: 1, Living: list(0), Hops: 1})
		}, electiontest.ListIsTheLiving},
		{"a process crashes after sending the message on", func(s *story) {
			elect(s, 0, 1, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 1, 2, election{Initiator: 0, Round: 1, List: list(0, 1)})
			s.crash(1)
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
		}, ""},
		{"second turn after a crash in an earlier round", func(s *story) {
			s.crash(1)
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
			elect(s, 0, 2, election{Initiator: 0, Round: 1, List: list(0)})
		}, electiontest.OneTurn},
		{"second turn", func(s *story) {
			around(s)
			announce(s, 0, 1, told(1))
			announce(s, 1, 2, told(2))
			announce(s, 2, 0, told(3))
			announce(s, 0, 1, told(1))
		}, electiontest.OneTurn},
		{"hops stay the same", func(s *story) {
			around(s)
			announce(s, 0, 1, told(1))
			announce(s, 1, 2, told(1))
		}, electiontest.OneTurn},
		{"more hops than processes", func(s *story) {
			around(s)
			announce(s, 0, 1, told(4))
		}, electiontest.OneTurn},
		{"hops begin at 0", func(s *story) {
			around(s)
			announce(s, 0, 1, told(0))
		}, electiontest.OneTurn},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.rule, violated(t, electiontest.NewRingChecker(cfg), c.story))
		})
	}
}

// A violation shows the RELEASE that freed the lock of another process, and why it arrived twice.
func TestHolderCheckerShowsTheWrongRelease(t *testing.T) {
	s := &story{t: t, log: trace.NewLog(trace.Header{}, trace.Options{})}
	s.log.Watch(electiontest.NewHolderChecker())
	request := func(p int, number int64) {
		s.deliver(p, 0, "Coordinator.Request", electionapi.RequestArgs{Process: labrpc.NodeID(p), Number: number})
	}
	grant := func(p int, number int64) {
		s.deliver(0, p, "Client.Grant", electionapi.GrantArgs{Number: number})
		s.lock(p, "held")
	}
	request(1, 1)
	grant(1, 1)
	request(2, 1)
	s.lock(1, "free")
	first := s.send(1, 0, "Coordinator.Release", electionapi.ReleaseArgs{Process: 1, Number: 1})
	s.sleep(20 * ms)
	s.add(trace.Event{
		Kind: trace.Timeout, Node: 1, From: 1, To: 0, Call: first.Call, Method: first.Method, Cause: first.ID,
	})
	again := s.send(1, 0, "Coordinator.Release", electionapi.ReleaseArgs{Process: 1, Number: 1})
	s.arrive(first)
	grant(2, 1)
	s.arrive(again)
	request(3, 1)
	grant(3, 1)

	var b *trace.RuleError
	require.ErrorAs(t, s.violation, &b)
	require.Equal(t, electiontest.AtMostOneHolder, b.Rule)
	require.Contains(t, b.Text, "the RELEASE for request 1 from process 1 arrived at 0.060s, "+
		"after the coordinator had first granted request 1 from process 2 at 0.050s "+
		"(the RELEASE was resent after a Call returned false); process 3 got the lock")
	require.Subset(t, b.Evidence, []int64{first.ID, again.ID})
}
