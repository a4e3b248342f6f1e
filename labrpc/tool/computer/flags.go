package computer

// TestFlags returns the flags of go test -c with which the grader and lab compile the tests of a lab.
//
// None of them changes how a package is compiled, apart from -race. So these commands, make test and a student's go
// test find each other's results in the build cache. A flag such as -trimpath or -gcflags=all=… would make each of them
// compile the standard library again.
func TestFlags(race bool) []string {
	flags := []string{"-vet=off", "-ldflags=-s -w"} // debug information takes long to link
	if race {
		flags = append(flags, "-race")
	}
	return flags
}

// UnchangedFlag is added after [TestFlags] if the student's files compile only without pauses. Each run of the tests
// then reports the note result.NoPauses, wherever the binary runs and its results are stored.
const UnchangedFlag = "-ldflags=-s -w -X distlabs/labrpc/simtest.compiledUnchanged=yes"
