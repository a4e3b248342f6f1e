package paxostest

// Slips is a set of mistakes that only waste messages or time. The graded random schedules tolerate them, so that a
// rare one doesn't cost a point by chance.
type Slips uint

// VagueRefusals lets a refusal report a smaller number than the acceptor has promised. The proposer then needs more
// attempts.
const VagueRefusals Slips = 1

func (s Slips) has(slip Slips) bool { return s&slip != 0 }
