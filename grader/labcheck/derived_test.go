package labcheck

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
)

// withDerivedStates returns the nodes at time now, with the additional states that lessons draw. The labs don't report
// these states themselves, because every reported state also affects the search for failures.
func withDerivedStates(nodes []stopNode, names []string, steps []explore.Step, now time.Duration) []stopNode {
	nodes = slices.Clone(nodes)
	for i := range nodes {
		states, data := make(map[string]string), make(map[string]string)
		maps.Copy(states, nodes[i].States)
		maps.Copy(data, nodes[i].Data)
		addTime(states, names[i], now)
		addRequests(states, i, steps)
		addIDs(states, data, steps)
		nodes[i].States, nodes[i].Data = states, data
	}
	return nodes
}

// addTime adds "time", the reading of a clock in 1A.
func addTime(states map[string]string, name string, now time.Duration) {
	amount, direction, _ := strings.Cut(states["clock"], " ")
	offset, err := time.ParseDuration(amount)
	if err != nil && name != "time server" {
		return
	}
	if strings.HasPrefix(direction, "behind") {
		offset = -offset
	}
	states["time"] = fmt.Sprintf("%.2f s", (now + offset).Round(10*time.Millisecond).Seconds())
}

// addRequests adds "request", the number of a waiting process's last delivered request in 2A, and "wants", a
// proposer's own value in 4P.
func addRequests(states map[string]string, node int, steps []explore.Step) {
	for _, step := range steps {
		number, isRequest := strings.CutPrefix(step.Summary, "REQUEST ")
		if isRequest && step.Kind == explore.Deliver && step.From == node && states["lock"] == "wants" {
			states["request"] = number
		}
		if step.Kind == explore.Act && step.Method == "propose" && step.To == node {
			states["wants"] = step.Arg
		}
	}
}

var (
	commandID  = regexp.MustCompile(`client (\d+), serial (\d+)`)
	keyVersion = regexp.MustCompile(`\(version (\d+)\)`)
)

// addIDs adds "ids", the id of each log entry in 5A, and "skipped", the index of an entry that a server has applied
// without executing it. It handles only runs in which all requests have the same id.
func addIDs(states, data map[string]string, steps []explore.Step) {
	var ids []string
	var log struct{ Terms []int }
	for _, step := range steps {
		if m := commandID.FindStringSubmatch(step.Summary); m != nil && step.Method == "KV.Do" && !step.Reply {
			ids = append(ids, m[1]+"/"+m[2])
		}
	}
	ids = slices.Compact(ids)
	if len(ids) != 1 || json.Unmarshal([]byte(data["log"]), &log) != nil || len(log.Terms) == 0 {
		return
	}
	ids = slices.Repeat(ids, len(log.Terms))
	states["ids"], data["ids"] = strings.Join(ids, " "), explore.List(explore.State{}, ids, len(ids), explore.Named).Data
	applied, _ := strconv.Atoi(states["applied"])
	if m := keyVersion.FindStringSubmatch(states["keys"]); m != nil && m[1] == strconv.Itoa(applied-1) {
		states["skipped"] = states["applied"] // each execution would have raised the version
	}
}

func TestDerivedIDs(t *testing.T) {
	derive := func(version, secondSerial string) map[string]string {
		states := map[string]string{"applied": "2", "keys": "x (version " + version + ")"}
		addIDs(states, map[string]string{"log": `{"terms": [1, 1]}`}, []explore.Step{
			{Method: "KV.Do", Summary: "(client 7, serial 1)"},
			{Method: "KV.Do", Summary: "(client 7, serial " + secondSerial + ")"},
		})
		return states
	}
	require.Subset(t, derive("1", "1"), map[string]string{"ids": "7/1 7/1", "skipped": "2"})
	require.NotContains(t, derive("2", "1"), "skipped", "both entries were executed")
	require.NotContains(t, derive("1", "2"), "ids", "two different commands")
}
