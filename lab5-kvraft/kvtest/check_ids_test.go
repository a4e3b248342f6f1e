package kvtest_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

func TestIDsAreNew(t *testing.T) {
	put := func(client, serial int64, value string) kvapi.Command {
		return kvapi.Command{Client: client, Serial: serial, Op: kvapi.Put, Key: "x", Value: value}
	}
	for _, tc := range []struct {
		name   string
		asked  []kvapi.Command // by nodes 5, 6 and so on
		breaks string
	}{
		{"the same command twice", []kvapi.Command{put(7, 1, "a"), put(7, 1, "a")}, ""},
		{"new serials", []kvapi.Command{put(7, 1, "a"), put(7, 2, "a"), put(8, 1, "b")}, ""},
		{"the same unique value twice", []kvapi.Command{put(7, 1, "1.1;"), put(7, 1, "1.1;")}, ""},
		{"a new serial for a repetition", []kvapi.Command{put(7, 1, "1.1;"), put(7, 2, "1.1;")}, kvtest.SameIDAgain},
		{"a used serial", []kvapi.Command{put(7, 1, "a"), put(7, 1, "b")}, kvtest.NewIDForNew},
	} {
		t.Run(tc.name, func(t *testing.T) {
			log := trace.NewLog(trace.Header{}, trace.Options{})
			log.Watch(kvtest.NewIDs(func(id labrpc.NodeID) string { return fmt.Sprint("node ", id) }))
			var violation error
			for i, c := range tc.asked {
				args, err := wire.Marshal(&kvapi.DoArgs{Command: c})
				require.NoError(t, err)
				_, err = log.Add(trace.Event{
					Kind:    trace.Send,
					Node:    5 + i,
					From:    5 + i,
					Method:  "KV.Do",
					Payload: args,
				})
				if violation == nil {
					violation = err
				}
			}
			require.Equal(t, tc.breaks, tracetest.Rule(t, violation))
			if violation != nil {
				require.ErrorContains(t, violation, "node 6")
			}
		})
	}
}
