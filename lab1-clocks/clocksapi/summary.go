package clocksapi

import (
	"fmt"

	"distlabs/labrpc/trace"
)

// The String methods of the messages are for diagrams and short runs.

func init() {
	trace.Describe("TimeServer.Read", ReadArgs{}, ReadReply{})
	trace.Describe("Machine.Read", ReadArgs{}, ReadReply{})
	trace.Describe("Machine.Adjust", AdjustArgs{}, nil)
}

// String returns "read the clock".
func (ReadArgs) String() string { return "read the clock" }

// String returns a text such as "it is 12:00:00.050000".
func (r ReadReply) String() string { return "it is " + r.Time.UTC().Format("15:04:05.000000") }

// String returns "adjust the clock by 3ms, round 1".
func (a AdjustArgs) String() string {
	return fmt.Sprintf("adjust the clock by %v, round %d", a.By, a.Round)
}
