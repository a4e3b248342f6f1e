package simtest

import "distlabs/labgob"

// ExactTime is a detail for failures of timers that would work with a real clock, on which a sleep always ends late.
const ExactTime = "One possible cause: exactly d has passed after Sleep(d), so compare times with >= or !Before."

// The explanations of failures that can occur in every lab.
const (
	whyLocks = "Do not hold a mutex while you wait for a Call, a channel or a timer. " +
		"In real time, others that need the mutex would wait as long as you do. " +
		"In a test, virtual time does not pass while a goroutine waits for a mutex, so neither wait ends. " +
		"Copy the values that you need, unlock, wait, lock again, and check whether the state has changed. " +
		`(handout "Locks and calls")`
	whyTwice = "A goroutine that locks a mutex again waits for itself. " +
		"Unlock before you call a method that locks the same mutex, " +
		"or move the common statements to a method that is called with the mutex locked. " +
		`(handout "Locks and calls")`
	whyUnlock = "Unlock before each return, or write defer Unlock directly after Lock. " +
		`(handout "Locks and calls")`
	whyOrder = "Do not hold a lock while you wait for a channel, " +
		"not even a lock that only keeps several goroutines in order. Let one goroutine send. " +
		`(handout "Locks and calls")`
	whyLoops = "Virtual time passes only while every goroutine waits. " +
		"Wait for a channel or a sync.Cond, or sleep in the loop: for env.Sleep(10 * time.Millisecond) { … } " +
		`(handout "Locks and calls")`
	whyPolling = "Do not check for a change again and again without a pause. " +
		"Wait for a channel or a sync.Cond, or sleep for some milliseconds in the loop: " +
		`for env.Sleep(10 * time.Millisecond) { … } (handout "Locks and calls")`
	whyEndless = "A loop of calls must also end if the expected reply never arrives. " +
		"Wait between two attempts, and stop when the node is killed: for env.Sleep(10 * time.Millisecond) { … } " +
		"A message that is passed on needs a rule that stops it, such as a list of the nodes that have seen it. " +
		`(handout "Locks and calls")`
	whyOutside = "A package-level variable is created before the test and shared by all nodes, " +
		"which real machines cannot do. Create it in the constructor of your node and keep it in the struct. " +
		`(handout "What your code may use")`
	whySocket = "Nodes may communicate only through env.Peers(). " +
		`A real connection runs in real time, which the test does not control. (handout "What your code may use")`
	whyParallel = "The test and everything that it starts run in virtual time, " +
		`and cannot wait for goroutines outside the test. (handout "Virtual time")`
	whyMessages = "Messages are encoded with gob. Functions and channels cannot be sent, " +
		`and a type that is stored in an interface must be registered with labgob.Register. (handout "Messages")`
)

// whyMisuse explains each wrong use of the network and of gob, except panics: see stack.ExplainCaught.
var whyMisuse = map[string]string{
	"WrongSignature": "A method that other nodes call has the form func (t *T) Name(args *A, reply *R). " +
		`(handout "Messages")`,
	"UnknownService": `Call needs the name "Type.Method", with the type of the value that the receiver has ` +
		`passed to env.Serve. (handout "Messages")`,
	"Unsendable": whyMessages,
	"Unreadable": "The arguments and the reply of a Call must have the types that the method declares. " +
		`(handout "Messages")`,
	labgob.LowerCaseField: "Messages are encoded with gob. Only fields whose names begin with a capital letter " +
		`are sent. (handout "Messages")`,
	labgob.DecodeIntoNonZero: "Messages are encoded with gob, which omits fields with the value zero. " +
		`The variable then keeps its old value of this field. (handout "Messages")`,
}
