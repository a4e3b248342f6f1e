package rafttest

// wait waits until missing returns "". If this takes longer than [Patience], the
// test fails with a violation of rule, and the text describes what is missing.
func (c *Cluster) wait(rule string, missing func() string) {
	c.waitAny(func() lack { return lack{rule: rule, what: missing(), among: c.All()} })
}

// A lack is something that has not happened yet.
type lack struct {
	rule     string
	what     string   // "" if nothing is missing
	among    Group    // the servers that should elect a leader or execute proposal
	proposal Proposal // if the rule is Agreement
}

// waitAny is like wait, but missing returns more about the cause.
func (c *Cluster) waitAny(missing func() lack) {
	deadline := c.Now() + c.patience()
	for pause := ms; ; pause = min(2*pause, 16*ms) {
		l := missing()
		if l.what == "" {
			return
		}
		if c.Now() >= deadline {
			c.failWait(l)
		}
		c.Sleep(pause)
	}
}
