package cli

import "errors"

var errNeedsWSL = errors.New("this command runs submissions, which needs WSL 2 on Windows.\n" +
	`Install it with "wsl --install", then clone the course and run the command inside WSL`)

// checkSystem returns an error if a command can't work on an operating system. A run reports its result through extra
// file descriptors, which Windows can't pass to a child process.
func checkSystem(system string, command any) error {
	if system != "windows" {
		return nil
	}
	switch command.(type) {
	case *gradeCommand, *correctCommand, *rerunCommand, *regradeCommand, *interviewCommand, *replayCommand,
		*autogradeCommand, *batchCommand, *workerCommand,
		*checkCommand, *soakCommand, *familyCommand, *statementsCommand, *selftestCommand:
		return errNeedsWSL
	}
	return nil
}
