package kvapi_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab5-kvraft/kvapi"
)

func TestMessagesInWords(t *testing.T) {
	for _, c := range []struct {
		message fmt.Stringer
		want    string
	}{
		{
			kvapi.DoArgs{Command: kvapi.Command{Client: 7, Serial: 2, Op: kvapi.Append, Key: "x", Value: "0.1;"}},
			`Append(x, "0.1;") (client 7, serial 2)`,
		},
		{
			kvapi.DoArgs{Command: kvapi.Command{Client: 4519283746501928374, Serial: 2, Op: kvapi.Delete, Key: "x"}},
			`Delete(x) (client …8374, serial 2)`,
		},
		{
			kvapi.DoArgs{Command: kvapi.Command{Client: -4519283746501920012, Serial: 2, Op: kvapi.Delete, Key: "x"}},
			`Delete(x) (client …0012, serial 2)`,
		},
		{
			kvapi.DoArgs{Command: kvapi.Command{Client: -1003, Serial: 1, Op: kvapi.Delete, Key: "x"}},
			`Delete(x) (client 1003, serial 1)`,
		},
		{
			kvapi.DoReply{Status: kvapi.Done, Result: kvapi.Result{OK: true, Version: 2, Value: "a"}},
			`done, "a" (version 2)`,
		},
		{kvapi.DoReply{Status: kvapi.Done, Result: kvapi.Result{OK: true, Version: 2}}, "done, version 2"},
		{kvapi.DoReply{Status: kvapi.Done}, "done, absent"},
		{kvapi.DoReply{Status: kvapi.NotLeader, Leader: 2}, "not leader, try server 2"},
		{kvapi.DoReply{Status: kvapi.NotLeader, Leader: raftapi.Nobody}, "not leader"},
		{kvapi.DoReply{Status: kvapi.Old}, "old"},
		{
			kvapi.DoArgs{Command: kvapi.Command{
				Client:  7,
				Serial:  2,
				Op:      kvapi.Take,
				Key:     kvapi.PlaceKey(3),
				Version: 5,
				Value:   "contents",
			}},
			"Take(shard3, move 5) (client 7, serial 2)",
		},
		{
			kvapi.DoReply{Status: kvapi.Done, Result: kvapi.Result{OK: true, Value: strings.Repeat("x", 300)}},
			"done, 300 bytes (version 0)",
		},
		{kvapi.ChangeReply{Change: raftapi.UnderWay}, "under way"},
	} {
		require.Equal(t, c.want, c.message.String())
	}
}
