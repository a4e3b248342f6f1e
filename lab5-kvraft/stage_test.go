package kvraft_test

import (
	"bytes"
	"testing"
	"time"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
)

type (
	stage = kvtest.Stage
	play  = kvtest.Play
)

// onLogs runs body with servers whose Raft is scripted.
func onLogs(t *testing.T, servers int, body func(s *stage)) {
	t.Helper()
	onTrimmedLogs(t, servers, 0, body)
}

// onTrimmedLogs is onLogs with servers that make snapshots above maxState bytes.
func onTrimmedLogs(t *testing.T, servers, maxState int, body func(s *stage)) {
	t.Helper()
	kvtest.OnLogs(t, constructors(), servers, kvapi.Options{MaxState: maxState}, body)
}

// onServers runs body with clerks whose servers are scripted.
func onServers(t *testing.T, servers int, body func(p *play)) {
	t.Helper()
	kvtest.OnServers(t, constructors(), servers, body)
}

// proposeInOrder sends each command from a new client to the leader, server 0, and waits until it is in the log. No
// command's value may be a part of an earlier one.
//
// Propose waits 0.1 s for every command, so the first request would wait for many seconds. If the server calls Start
// again while a request waits, its log would grow huge. We therefore continue as soon as a value is in the saved log,
// unless the server's encoding hides the values.
func proposeInOrder(s *stage, commands []kvapi.Command) (clients []*kvtest.Client, waiting []*kvtest.Asked) {
	isSaved := func(c kvapi.Command) bool { return bytes.Contains(s.Net().Disk(0).ReadRaftState(), []byte(c.Value)) }
	becomesSaved := func(c kvapi.Command) bool {
		for pause, deadline := ms, s.Now()+time.Second; s.Now() < deadline; pause = min(2*pause, 16*ms) {
			s.Sleep(pause)
			if isSaved(c) {
				return true
			}
		}
		return false
	}
	for i, command := range commands {
		client := s.Client()
		var asked *kvtest.Asked
		if i > 0 && isSaved(commands[i-1]) {
			asked = client.Ask(0, 1, command)
		}
		if asked == nil || !becomesSaved(command) {
			asked = client.Propose(0, 1, command)
		}
		clients = append(clients, client)
		waiting = append(waiting, asked)
	}
	return clients, waiting
}
