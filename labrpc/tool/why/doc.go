// Package why finds out what a statement of a student's program is for. It leaves the statement out, and
// looks for the shortest run that then goes wrong. "lab why" prints such an answer.
//
// The program is compiled once, with a switch at each statement (package leaveout). An [Engine] runs the
// public tests and random schedules (package explore) without a statement:
//
//	files, err := source.Read("lab4-raft", overlay)
//	program, err := why.NewProgram(files)
//	// Compile the tests with the files program.Switched instead of the student's.
//	e := why.Engine{Program: program, Parts: parts, Runner: why.Local{Binary: binary, Dir: "lab4-raft"}}
//	whole, err := e.Check(ctx)              // runs the tests with the whole program
//	st, ok := program.At("election.go", 57, 0)
//	answer, err := e.Why(ctx, st.Number)    // takes about 4 seconds on a quiet machine
//	if answer.Kind == why.Safety && answer.Short() {
//		fmt.Println(answer.Failure.Rule, explore.Lines(answer.Story))
//	}
//
// Each answer is confirmed: the same run passes with the statement, and fails again without it. [Engine.Replay]
// repeats the run of an answer without other statements, for example to find out whether it fails there, too.
// [Runner.Start] returns the nodes of a test, which follow any schedule and then report their states.
//
// If Engine.Results is set, there is one [Experiment] for each statement, which all commands share. "lab why"
// explains one of them ([Engine.Why]), and "lab quiz" compares many ([Engine.Violations]).
package why
