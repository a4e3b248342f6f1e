package lint

import (
	"fmt"
	"go/token"
)

// A rule explains why something is not allowed, and what to do instead. The place that finds a
// violation adds the sentence that describes it.
type rule struct {
	name     string
	why      string
	warning  bool // the grader runs the code nevertheless, because it may be right
	harmless bool // a warning about code for which no test fails
}

// Syntax is the rule that a file with a syntax error violates. The rest of such a file is not checked.
const Syntax = "Syntax"

// MissingUnlock is the rule that a function violates if it returns while a mutex is locked.
const MissingUnlock = "MissingUnlock"

// LockHeld is the rule that code violates if it waits while it holds a lock.
const LockHeld = "LockHeldWhileWaiting"

// HandlerWaits is the rule that a handler violates if it waits for a Call.
const HandlerWaits = "HandlerWaitsForCall"

const (
	mayUse      = ` (handout "What your code may use")`
	locks       = ` (handout "Locks and calls")`
	virtualTime = ` (handout "Virtual time")`

	sameInstant = "Virtual time stands still while your code runs, so nodes often read exactly the same nanosecond. "
)

var (
	ruleState = rule{
		name: "PackageState",
		why: "All nodes run in one process and would share the variable, which real machines cannot do, " +
			"and it would survive a crash. Keep the value in the struct of your node." + mayUse,
	}
	ruleChannel = rule{
		name: "PackageChannel",
		why: "All nodes would share the channel, and virtual time stops while a goroutine waits for it. " +
			"Create it in the constructor of your node and keep it in the struct." + mayUse,
	}
	ruleLock = rule{
		name: "PackageLock",
		why: "All nodes would share it, and virtual time stops while a goroutine waits for it. " +
			"Keep it in the struct of your node, next to the fields that it protects." + mayUse,
	}
	ruleTimer = rule{
		name: "PackageTimer",
		why: "It is created before the test, so it runs in real time instead of virtual time. " +
			"Create it in the goroutine that waits for it." + mayUse,
	}
	ruleWallClock = rule{
		name:    "PackageTimer",
		warning: true,
		why: "The program starts before the test, and virtual time begins at another date, " +
			"so a difference between the two times is meaningless. " +
			"Read the time in the constructor of your node." + mayUse,
	}
	ruleInit = rule{
		name: "InitGoroutine",
		why: "It runs outside the test, in real time, and all nodes share it. " +
			"Start goroutines where your node starts." + mayUse,
	}
	ruleRandom = rule{
		name:     "GlobalRandom",
		warning:  true,
		harmless: true,
		why:      "This costs no points, but the same seed may not repeat a failure. Use env.Rand()." + virtualTime,
	}
	ruleTimeSeed = rule{
		name:    "TimeAsSeed",
		warning: true,
		why:     sameInstant + "Use env.Rand() instead." + virtualTime,
	}
	ruleTimeID = rule{
		name:    "TimeAsID",
		warning: true,
		why:     sameInstant + "Draw a random id from env.Rand() instead." + virtualTime,
	}
	ruleInfinity = rule{
		name:    "InfinityAsInteger",
		warning: true,
		why: "For example, int(math.Inf(1)) is the largest int on arm64 but the smallest on amd64, " +
			"so your code may pass on your computer and fail during grading. " +
			"Use math.MaxInt or math.MinInt instead, or math.MaxInt64 for a duration.",
	}
	ruleOwnHelper = rule{
		name:    "NotInReference",
		warning: true,
		why: "The grader may also test this lab with our reference solution in place of your earlier lab, " +
			"and this line won't compile there. Copy any helpers you need into this lab's folder.",
	}
	ruleNetwork = rule{
		name: "RealNetwork",
		why: "A goroutine that waits for a real connection stops virtual time, " +
			"and the tests cannot check the messages. Use Call on one of env.Peers()." + mayUse,
	}
	ruleImport = rule{
		name: "ForbiddenImport",
		why:  "Write your code without it." + mayUse,
	}
	ruleRenamed = rule{
		name: "ForbiddenImport",
		why: "The grader compiles your files in the module distlabs. " +
			"If go.mod has another name in its first line, also run: go mod edit -module distlabs",
	}
	ruleHarness = rule{
		name: "HarnessOnly",
		why: "It controls the simulated network or the test, or shows how your code is tested. " +
			"Use only the arguments of your node's constructor." + mayUse,
	}
	ruleUnlisted = rule{
		name: "HarnessOnly",
		why:  "Check the spelling; go doc lists the names of a package or a type." + mayUse,
	}
	ruleShared = rule{
		name: "SharedState",
		why: "All nodes run in one process and share the packages that they import, " +
			"which real machines cannot do. Keep everything that changes in the struct of your node." + mayUse,
	}
	ruleLogger = rule{
		name:     "SharedState",
		warning:  true,
		harmless: true,
		why: "All nodes print with the same logger, so the last change applies to all of them. " +
			"Use env.Logf, which also prints the node, or create a logger with log.New." + mayUse,
	}
	ruleLength = rule{
		name: "TooLong",
		why: "Lint and the grader do not read more. Our solutions have a few dozen kB. " +
			"Remove unused code, and compute long tables instead of writing them down." + mayUse,
	}
	ruleDirect = rule{
		name: "Directive",
		why: "It changes how the compiler, the race detector or the error messages treat your code. " +
			"Remove the line." + mayUse,
	}
	ruleClock = rule{
		name: "PerfectTime",
		why: "In this lab each node has its own clock, which is not exact, " +
			"but package time gives all nodes the same exact time. Use env.Clock(): " +
			"Now reads the time, and Sleep waits." + mayUse,
	}
	ruleWait = rule{
		name:    LockHeld,
		warning: true,
		why: "Virtual time stops if another goroutine needs the lock meanwhile, " +
			"and two nodes that call each other wait for ever. " +
			"Copy the values that you need, unlock, wait, lock again, " +
			"and check whether the state has changed." + locks,
	}
	ruleUnlock = rule{
		name:    MissingUnlock,
		warning: true,
		why: "The next Lock then waits for ever, and virtual time stops. " +
			"Unlock before each return, or write defer Unlock directly after Lock." + locks,
	}
	ruleCopy = rule{
		name:    "CopiedMutex",
		warning: true,
		why: "The mutex is copied too, so it protects nothing, and a copy of a locked mutex stays locked forever. " +
			"Use a pointer instead: add * before the type." + locks,
	}
	ruleTimerCopy = rule{
		name:    "CopiedTimer",
		warning: true,
		why: "Go finds a timer by its address, so Reset or Stop on a copy can crash the program, " +
			"even if it works in most tests. Keep the pointer, in a *time.Timer or *time.Ticker." + locks,
	}
	ruleTwice = rule{
		name:    "NestedRLock",
		warning: true,
		why: "RLock waits while a goroutine holds Lock or waits for it, " +
			"and that goroutine cannot continue before this one unlocks. Lock only once: " +
			"call a function that expects the mutex to be held." + locks,
	}
	ruleHandler = rule{
		name:    HandlerWaits,
		warning: true,
		why: "Its caller waits as long, and the caller's Call returns false if this takes longer than " +
			"the timeout. This is a mistake if the reply does not need the result: " +
			"start a goroutine for the call, and return. " +
			"If the reply needs the result, as in a recursive lookup, the code may be right.",
	}
	ruleSpin = rule{
		name:    "BusyLoop",
		warning: true,
		why: "Virtual time passes only while all goroutines wait, so it stops here. " +
			"Sleep in the loop, or wait for a channel or a sync.Cond." + locks,
	}
	ruleSystem = rule{
		name:    "OneSystem",
		warning: true,
		why:     "The grader may run on another system, and then leaves the file out. Rename it.",
	}
	ruleSyntax = rule{
		name:    Syntax,
		warning: true,
		why:     "The rest of the file was not checked. Correct the error and run lint again.",
	}
)

// add records the violation of a rule. The format describes it in a sentence without the
// full stop.
func (k *checker) add(r rule, at token.Pos, format string, args ...any) {
	p := k.Position(at) // ignores //line directives
	k.found = append(k.found, Finding{
		File: p.Filename, Line: p.Line, Col: max(p.Column, 1), Rule: r.name,
		Text: fmt.Sprintf(format, args...) + ". " + r.why, Warning: r.warning, Harmless: r.harmless,
	})
}
