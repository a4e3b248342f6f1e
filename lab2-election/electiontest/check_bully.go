package electiontest

import (
	"time"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// NewBullyChecker returns a checker of [HeavierOnly], [TakeOverAnswers] and [HeaviestWins].
// The test decides which messages the processes in mute send, so they are not checked.
func NewBullyChecker(cfg electionapi.Config, mute ...labrpc.NodeID) trace.Checker {
	return newBullyChecker(cfg, 0, mute)
}

func newBullyChecker(cfg electionapi.Config, tolerate Slips, mute []labrpc.NodeID) trace.Checker {
	c := &bullyChecker{
		cfg:      cfg,
		tolerate: tolerate,
		roster:   newRoster(),
		mute:     make(map[int]bool),
		owed:     make(map[[2]int]int),
		asked:    make(map[[2]int]time.Duration),
	}
	for _, p := range mute {
		c.mute[int(p)] = true
	}
	return trace.CheckerFunc(c.observe)
}

type bullyChecker struct {
	cfg      electionapi.Config
	tolerate Slips
	record   record
	roster   roster
	mute     map[int]bool
	cut      bool                     // the test has cut links, so processes cannot know which others are up
	owed     map[[2]int]int           // by heavier and lighter process: ELECTIONs without a TAKE-OVER
	asked    map[[2]int]time.Duration // by sender and receiver: when the last ELECTION was sent
}

// observe checks each message that a process sends, until the test cuts a link.
func (c *bullyChecker) observe(e *trace.Event) (b *trace.RuleError) {
	c.record.Observe(e)
	c.roster.observe(e)
	if e.Kind == trace.Partition {
		c.cut = true
	}
	if c.cut {
		return nil
	}
	switch {
	case e.Arrives("Bully.Election"):
		c.owed[[2]int{e.To, e.From}]++
	case c.mute[e.From]: // the test has sent it
	case e.Sends("Bully.Election"):
		c.asked[[2]int{e.From, e.To}] = e.At
		b = c.election(e)
	case e.Sends("Bully.TakeOver"):
		b = c.takeOver(e)
	case e.Sends("Bully.Victory"):
		b = c.victory(e)
	}
	if b != nil {
		showHabits(b, c.record.messages())
	}
	return b
}

// election checks [HeavierOnly]: the receiver of an ELECTION must be heavier than its sender.
func (c *bullyChecker) election(e *trace.Event) *trace.RuleError {
	if heavier(c.cfg, e.To, e.From) || c.tolerate.has(NeedlessMessages) {
		return nil
	}
	return Rules.BrokenAt(HeavierOnly, e, "%s sent ELECTION to %s, which is lighter",
		c.weighed(e.From), c.weighed(e.To))
}

// takeOver checks [TakeOverAnswers]: a TAKE-OVER must go to a lighter process, and each ELECTION that has arrived
// from this process allows one.
func (c *bullyChecker) takeOver(e *trace.Event) *trace.RuleError {
	if !heavier(c.cfg, e.From, e.To) {
		return Rules.BrokenAt(TakeOverAnswers, e, "%s sent TAKE-OVER to %s, which is heavier",
			c.weighed(e.From), c.weighed(e.To))
	}
	pair := [2]int{e.From, e.To}
	if c.owed[pair] == 0 {
		return c.unaskedTakeOver(e)
	}
	if !c.tolerate.has(ExtraTakeOvers) {
		c.owed[pair]--
	}
	return nil
}

// victory checks [HeaviestWins]: no heavier process may be up when a process sends VICTORY. If the heavier
// process has been up since the winner sent it an ELECTION, it has received the ELECTION and
// has replied.
//
// If it has restarted since then, the winner cannot know that it is up. If the winner has not
// sent it an ELECTION for T2, the checker allows for processes that have been up for less
// than T1: otherwise an ELECTION would have reached them.
func (c *bullyChecker) victory(e *trace.Event) *trace.RuleError {
	for q := range c.cfg.Weights {
		since := e.At - c.cfg.T1()
		if asked, ok := c.asked[[2]int{e.From, q}]; ok && e.At-asked < c.cfg.T2() {
			since = asked
		}
		if !c.mute[q] && heavier(c.cfg, q, e.From) && c.roster.upSince(q, since) {
			return c.wrongWinner(e, q)
		}
	}
	return nil
}
