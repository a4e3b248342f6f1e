// Package explore runs a test's nodes according to a schedule: a list of steps that
// determines which messages arrive in which order, which are lost or duplicated, and
// when nodes crash, restart or receive commands.
//
// A [Scheduler] replaces the fault model and the script of a test. Its [Strategy]
// selects one [Step] after the other: [Walk] selects them at random, [Script] repeats
// given ones, and [Calm] continues these without faults. The steps of a run can be
// repeated, saved as JSON, and shortened with [Shrink].
//
// A [Search] looks for a short run after a failure. It shortens the steps of the failure, and the steps of random
// schedules that violate the same rule. Package simtest gives it a [Test], whose function Run performs one run:
//
//	search := explore.Search{Test: test, Rule: "ElectionSafety", Budget: 100_000}
//	short, err := search.Shorten(steps, seed)
//
// The search always runs in a test process of its own, because it runs the student's code. "lab test",
// "lab explore" and "lab debug" send requests to such a process (package testprocess). The grader reads only
// the files of a sandboxed process that has ended, which it starts with the flag -sim.shrink.
//
// A schedule can also be written by hand. Its steps have no times: each waits until it is
// possible, so that the same schedule fits different programs. See [Goal] and [Soon].
//
// A lab supports this with one function, which starts the nodes and calls
// [Scheduler.Offer] for each action that a test can take. After [Scheduler.Play], messages
// arrive by themselves, so the function can also check liveness. Actions happen only while
// all nodes wait; [Scheduler.OfferCrashPoints] adds crashes in the middle of a node's work.
//
// A schedule repeats a run if the nodes take their random numbers from the simulation.
// A node that selects between two timers that fire at the same time may behave
// differently each time.
package explore
