// Package labcheck tests the labs' tests: the hidden tests must pass every known correct solution, and
// fail every known wrong one with the rule that it violates.
//
//	check := &labcheck.Check{Course: course, Lab: lab, Plan: marks.Plan{Runs: 20, Salt: "distlabs"}, …}
//	err := check.Run(ctx)
//
// Its main types implement the grader's maintenance commands:
//
//	Check     check            runs the tests on the reference, the stubs, the variants and the mutants
//	Soak      soak             runs them on the reference with thousands of seeds
//	Family    family           soaks combinations of the variants
//	Survey    statements       leaves out one statement of the reference at a time
//	Answers   statements -why  measures how often "lab why" explains a statement
//	Selftest  selftest         attacks the sandbox
//
// All of them build and run solutions with package runner, as a grading does.
package labcheck
