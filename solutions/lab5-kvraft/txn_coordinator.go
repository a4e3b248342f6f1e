package kvraft

import (
	"maps"
	"slices"
	"sync"
	"time"

	"distlabs/lab5-kvraft/txnapi"
	"distlabs/labrpc"
)

// afterAbort is the pause before a transaction's next attempt.
const afterAbort = 20 * time.Millisecond

// A coordinator runs the transactions whose first key is on its shard.
type coordinator struct {
	*txnNode
	accepted  map[clerkID]int // the last serial number that this incarnation has begun to run
	undecided map[attemptID]bool
	attempts  int // so far
	isKilled  bool
}

// A decision is a committed attempt whose writes some shard may not have applied yet.
type decision struct {
	ID     attemptID
	Shards []labrpc.NodeID
	Writes map[string]versioned
}

// A lastResult belongs to a clerk's last transaction that this shard has committed.
type lastResult struct {
	Serial int
	Read   txnapi.Values
}

// Submit begins a transaction if it is new, and waits a while for its result. The transaction
// continues without the handler, so it ends even if its clerk has crashed.
func (c *coordinator) Submit(args *submitArgs, reply *submitReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if args.Serial > max(c.accepted[args.Clerk], c.saved.Results[args.Clerk].Serial) {
		c.accepted[args.Clerk] = args.Serial
		go c.run(args)
	}
	if c.await(func() bool { return c.saved.Results[args.Clerk].Serial >= args.Serial }) {
		*reply = submitReply{Done: true, Read: c.saved.Results[args.Clerk].Read}
	}
}

func (c *coordinator) run(args *submitArgs) {
	for !c.attempt(args) && c.env.Sleep(afterAbort) {
	}
}

// attempt tries once to commit a transaction. It fails if an older transaction wounds it.
func (c *coordinator) attempt(args *submitArgs) (committed bool) {
	t := args.Txn
	keysOn := make(map[labrpc.NodeID][]string)
	for _, key := range t.Keys {
		shard := txnapi.ServerOf(key)
		keysOn[shard] = append(keysOn[shard], key)
	}
	shards := slices.Sorted(maps.Keys(keysOn))

	c.mu.Lock()
	defer c.mu.Unlock()
	c.attempts++
	id := attemptID{Txn: t.Name, Home: c.env.ID(), Life: c.env.Life(), Number: c.attempts}
	c.undecided[id] = true
	items := make(map[string]versioned)
	for _, shard := range shards {
		go c.acquire(shard, &lockArgs{ID: id, Born: args.Born, Keys: keysOn[shard], Writes: t.Writes}, items)
	}
	canDecide := func() bool { return len(items) == len(t.Keys) || !c.isWanted(id) }
	for !c.await(canDecide) {
	}
	if !c.isWanted(id) {
		for _, shard := range shards {
			go c.callFinish(shard, &finishArgs{ID: id}) // if it is lost, the participant will ask
		}
		return false
	}
	c.commit(args, decision{ID: id, Shards: shards}, items)
	return true
}

// isWanted reports whether an attempt can still commit. c.mu must be held.
func (c *coordinator) isWanted(id attemptID) bool { return c.undecided[id] && !c.isKilled }

// acquire asks a shard for locks until it grants them or the attempt aborts. It adds the keys'
// values to items, which c.mu protects.
func (c *coordinator) acquire(shard labrpc.NodeID, args *lockArgs, items map[string]versioned) {
	for again := true; again; {
		var reply lockReply
		granted := c.callLock(shard, args, &reply) && reply.Granted
		c.mu.Lock()
		isWanted := c.isWanted(args.ID)
		if granted && isWanted {
			maps.Copy(items, reply.Items)
			c.wake()
		}
		c.mu.Unlock()
		if granted && !isWanted { // the abort may have arrived while the request was waiting
			c.callFinish(shard, &finishArgs{ID: args.ID})
		}
		again = !granted && isWanted
	}
}

// commit decides an attempt that holds all of its locks. The decision and the clerk's result are
// saved together, so a transaction can't run again after a crash. c.mu must be held.
func (c *coordinator) commit(args *submitArgs, d decision, items map[string]versioned) {
	read := make(txnapi.Values)
	for key, item := range items {
		read[key] = item.Value
	}
	d.Writes = make(map[string]versioned)
	for key, value := range args.Txn.Run(read) {
		d.Writes[key] = versioned{Value: value, Version: items[key].Version + 1}
	}
	delete(c.undecided, d.ID)
	c.saved.Decisions = append(c.saved.Decisions, d)
	c.saved.Results[args.Clerk] = lastResult{Serial: args.Serial, Read: read}
	c.save() // the decision
	c.wake()
	go c.announce(d)
}

// announce sends a decision to each of its shards until all have applied it, and then forgets it.
func (c *coordinator) announce(d decision) {
	var all sync.WaitGroup
	for _, shard := range d.Shards {
		all.Go(func() {
			for c.env.Sleep(0) && !c.callFinish(shard, &finishArgs{ID: d.ID, Writes: d.Writes}) {
			}
		})
	}
	all.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	// The next save removes it from the disk. Until then, a crash only repeats the announcement.
	c.saved.Decisions = slices.DeleteFunc(c.saved.Decisions, func(other decision) bool { return other.ID == d.ID })
}

// Ask tells a participant whether it may release an attempt's locks without writing.
func (c *coordinator) Ask(args *askArgs, reply *askReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if args.Wound {
		delete(c.undecided, args.ID)
		c.wake()
	}
	isDecided := slices.ContainsFunc(c.saved.Decisions, func(d decision) bool { return d.ID == args.ID })
	reply.Over = !c.undecided[args.ID] && !isDecided
}

// Kill ends the undecided attempts when the node crashes.
func (c *coordinator) Kill() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isKilled = true
	c.wake()
}
