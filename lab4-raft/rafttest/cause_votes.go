package rafttest

import (
	"fmt"
	"maps"
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_votes.go has found.

func votedTwice(e *trace.Event, m *serverView, term raftapi.Term, g, old givenVote) *trace.RuleError {
	what := "requested votes for itself"
	if !g.own {
		what = fmt.Sprintf("granted its vote to server %d", g.candidate)
	}
	again := ""
	if old.life != g.life {
		again = " before it crashed"
	}
	b := Rules.BrokenAt(OneVotePerTerm, e, "server %d %s in term %d, but it had voted for server %d at %s%s",
		m.id, what, term,
		about.With(old.candidate, about.Value(m.id, "earlier vote", fmt.Sprint("server ", old.candidate))),
		trace.Seconds(old.at), again)
	with(b, m.id, old.event)
	with(b, int(old.candidate), 0)
	return with(b, int(g.candidate), 0)
}

func votedForOlderLog(e *trace.Event, m *serverView, r *request, came int64) *trace.RuleError {
	last := m.saved.last()
	b := Rules.BrokenAt(VoteUpToDate, e,
		"server %d, whose last saved entry has index %d and term %d, voted in term %d for server %d, "+
			"whose RequestVote reported index %d and term %d (LastLogIndex and LastLogTerm)",
		m.id, about.Entry(m.id, last.index), last.term, r.term, r.from, about.Value(r.from, "LastLogIndex", r.index),
		about.Value(r.from, "LastLogTerm", r.indexOf))
	return with(b, r.from, came)
}

func claimedNewerLog(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	b := Rules.BrokenAt(VoteUpToDate, e,
		"server %d sent RequestVote in term %d with LastLogIndex %d and LastLogTerm %d, but its most up-to-date log "+
			"ends with index %d and term %d",
		m.id, r.term, about.Value(m.id, "LastLogIndex", r.index), about.Value(m.id, "LastLogTerm", r.indexOf),
		about.Entry(m.id, m.newest.index), m.newest.term)
	return with(b, m.id, m.saved.event)
}

func electedBeforeOwnVoteSaved(e *trace.Event, m *serverView, term raftapi.Term, b *ballot) *trace.RuleError {
	out := Rules.BrokenAt(PersistBeforePromise, e,
		"server %d became the leader of term %d before its vote for itself was on disk", m.id, term)
	return with(out, m.id, b.event)
}

// electedWithoutMajority also names the votes that the candidate may have counted wrongly: repeated ones, and late
// ones of earlier terms. mine is whether its own vote counts.
func electedWithoutMajority(
	e *trace.Event, m *serverView, term raftapi.Term, config *raftapi.Config, b *ballot, mine bool,
) *trace.RuleError {
	voters := slices.Sorted(maps.Keys(b.votes))
	out := Rules.BrokenAt(ElectionQuorum, e,
		"server %d became the leader of term %d with %s, which is not a majority of %s",
		m.id, term, about.Value(m.id, "elected with", votesText(voters, mine)), configText(config))
	if len(config.New) > 0 {
		out.Because("A joint configuration needs a majority of Old and a majority of New. " +
			"It applies as soon as it is in the log.")
	}
	with(out, m.id, b.event)
	for _, p := range voters {
		with(out, int(p), b.votes[p])
		if n := b.replies[p]; n > 1 {
			out.Show(nil, "server %d granted its vote in %d replies, which count as one vote", p, n)
		}
	}
	for _, t := range slices.Sorted(maps.Keys(m.ballots)) {
		var late Group
		for _, p := range slices.Sorted(maps.Keys(m.ballots[t].votes)) {
			if event := m.ballots[t].votes[p]; t < term && event > b.event {
				late = append(late, p)
				with(out, int(p), event)
			}
		}
		if late != nil {
			out.Show(nil, "votes from %v for term %d arrived in term %d, when they no longer counted", late, t, term)
		}
	}
	return out
}

// votesText describes the votes of a candidate.
func votesText(voters Group, own bool) string {
	switch {
	case len(voters) == 0 && own:
		return "only its own vote"
	case len(voters) == 0:
		return "no vote"
	case own:
		return fmt.Sprintf("its own vote and votes from %v", voters)
	}
	return fmt.Sprintf("the votes of %v", voters)
}
