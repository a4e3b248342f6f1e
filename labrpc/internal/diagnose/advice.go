package diagnose

import "distlabs/labgob"

// ExactSleep is a detail for failures of timers that would work with a real clock, on which a sleep always ends late.
const ExactSleep = "One possible cause: sleeps never overshoot in tests, so check timeouts with >= or !Before."

// The explanations of failures that can occur in every lab.
const (
	whyLocks = "Do not hold a mutex while you wait for a Call, a channel or a timer. In a real system, this would " +
		"hold up every goroutine that needs the mutex. In a test, virtual time stops while a goroutine waits for a " +
		"mutex, so both would wait forever. Copy the values you need, unlock, wait, lock again, and then check " +
		"whether the state has changed. " +
		`(handout "Locks and calls")`
	whyTwice = "A goroutine deadlocks if it locks a mutex it already holds. Unlock before calling a method that " +
		"locks the same mutex, or move the shared code into a helper that expects the mutex to be held. " +
		`(handout "Locks and calls")`
	whyUnlock = "Unlock before every return, or defer the Unlock right after the Lock. " +
		`(handout "Locks and calls")`
	whyOrder = "Do not hold a lock while you wait for a channel, even if the lock is only there to keep goroutines " +
		"in order. Send from a single goroutine instead. " +
		`(handout "Locks and calls")`
	whyLoops = "Virtual time only advances when every goroutine is blocked. Can this loop ever end? Look for a " +
		"mistake such as a missing i++. If the loop is waiting for something, use a channel or a sync.Cond, or " +
		"sleep in the loop: for env.Sleep(10 * time.Millisecond) { … } " +
		`(handout "Locks and calls")`
	whyPolling = "Do not poll for changes in a tight loop. Wait on a channel or a sync.Cond, or sleep for a few " +
		"milliseconds in each iteration: " +
		`for env.Sleep(10 * time.Millisecond) { … } (handout "Locks and calls")`
	whyAnswered = "First check whether this reply is right."
	whyEndless  = "A retry loop must end even if the expected reply never arrives. Wait between attempts, and stop " +
		"when the node is killed: for env.Sleep(10 * time.Millisecond) { … } If you forward a message, make sure it " +
		"stops eventually, for example by listing the nodes that have seen it. " +
		`(handout "Locks and calls")`
	whyOutside = "A package-level variable is created before the test and shared by all nodes, but real machines " +
		"cannot share memory. Create it in your node's constructor and keep it in the struct. " +
		`(handout "What your code may use")`
	whySocket = "Nodes may communicate only through env.Peers(). " +
		`A real connection runs in real time, which the test does not control. (handout "What your code may use")`
	whyParallel = "The test and everything it starts run in virtual time, " +
		`so they cannot wait for goroutines outside the test. (handout "Virtual time")`
	whyFlood = "A loop that sends messages must wait for some milliseconds in each iteration. Check your units: " +
		`a duration without a unit is in nanoseconds, so write 50 * time.Millisecond, not 50. (handout "Virtual time")`
	whyMessages = "Messages are encoded with gob. Functions and channels cannot be sent, " +
		`and any type stored in an interface must be registered with labgob.Register. (handout "Messages")`
)

// WhyMisuse explains a wrong use of the network or of gob. It returns "" for a panic; see [stack.ExplainCaught].
func WhyMisuse(rule string) string { return whyMisuse[rule] }

var whyMisuse = map[string]string{
	"WrongSignature": "An RPC handler must have the form func (t *T) Name(args *A, reply *R). " +
		`(handout "Messages")`,
	"UnknownService": `Call takes a name of the form "Type.Method", where Type is the type of the value the receiver ` +
		`passed to env.Serve. (handout "Messages")`,
	"Unsendable": whyMessages,
	"Unreadable": "The argument and reply types in a Call must match those that the method declares. " +
		`(handout "Messages")`,
	labgob.LowerCaseField: "Messages are encoded with gob. Only fields whose names begin with a capital letter " +
		`are sent. (handout "Messages")`,
	labgob.DecodeIntoNonZero: "Messages are encoded with gob, which omits zero-valued fields. " +
		`Those fields keep their old values in the variable you decode into. (handout "Messages")`,
}
