package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/stack"
)

// Reports and interviews have the messages that students read when they test their program.
func TestMessagesOfEndings(t *testing.T) {
	course := toyCourse(t)
	student := course.Path("lab0-toy/counter.go")
	goroutine := "\n\ngoroutine 7 [running]:\nm/lab.(*Counter).Add(...)\n\t" + student + ":31 +0x1\n"
	for _, line := range []string{
		"fatal error: runtime: out of memory",
		"panic: send on closed channel",
		"exit status 3",
	} {
		message := stack.Explain(line)
		require.NotEmpty(t, message.Why, line)
		p := &Ending{Stderr: line + goroutine, Exit: exitPanic}
		if message.Rule == stack.Exit {
			p.Process = sandbox.Process{Exit: 3}
		}
		p.Statement.Started = true
		o := course.Check(marks.Run{Test: marks.Test{Name: "TestX"}}, &course.Labs[0], p)
		require.Equal(t, marks.Fail, o.Verdict, line)
		require.Equal(t, message.Why, o.Failures[0].Why)
		if message.Rule == stack.OutOfMemory {
			require.Equal(t, message.Text, o.Failures[0].Text)
		}
	}
}
