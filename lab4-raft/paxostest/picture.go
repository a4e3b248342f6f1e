package paxostest

import (
	"fmt"
	"strconv"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// states returns what an acceptor has saved, or the result of a proposer's last Propose. An acceptor has no method that
// returns its state.
func (s *Synod) states(p labrpc.NodeID) []explore.State {
	if acceptor := s.checker.acceptors[int(p)]; acceptor != nil {
		disk := acceptor.disk
		return []explore.State{
			{Key: "promised", Value: fmt.Sprint(disk.Promised), Source: explore.OnDisk},
			{Key: "accepted", Value: acceptedText(disk.AcceptedNumber, disk.AcceptedValue), Source: explore.OnDisk},
		}
	}
	number := explore.State{Key: "number", Value: s.lastNumber(p), Known: true, Source: explore.Inferred}
	if s.proposers[p] == nil {
		number.Source = explore.Claimed
		return []explore.State{number}
	}
	result := "none"
	if a := s.last(p); a.ok {
		result = strconv.Quote(a.chosen)
	}
	return []explore.State{{Key: "result", Value: result}, number}
}

// noteRequest records each proposer's last request, for its picture.
func (s *Synod) noteRequest(e *trace.Event) *trace.RuleError {
	if (e.Sends(prepareMethod) || e.Sends(acceptMethod)) && e.From < len(s.lastRequests) {
		s.lastRequests[e.From] = e.Payload
	}
	return nil
}

// lastNumber returns the number in a proposer's last request.
func (s *Synod) lastNumber(p labrpc.NodeID) string {
	var args paxosapi.PrepareArgs // AcceptArgs has the same field
	if request := s.lastRequests[p]; request == nil || request.Unmarshal(&args) != nil {
		return "none"
	}
	return fmt.Sprint(args.Number)
}
