package simtest

import "distlabs/labrpc/explore"

// Interrupted is the exit status of a process in which a schedule has ended the search for a short run.
//
// Deprecated: use [explore.Interrupted].
//
//go:fix inline
const Interrupted = explore.Interrupted

// WhyCallRaces is the former text of CallReadsLater.
//
// Deprecated: use [CallReadsLater].
const WhyCallRaces = "Call reads its arguments after you have unlocked; a slice in them is a view of yours: clone it."

// ExactTime is the former text of ExactSleep.
//
// Deprecated: use [ExactSleep].
const ExactTime = "One possible cause: exactly d has passed after Sleep(d), so compare times with >= or !Before."
