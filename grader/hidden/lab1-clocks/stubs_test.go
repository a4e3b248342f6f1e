package clocks_test

import (
	"testing"
	"time"

	"distlabs/grader/skip"
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/lab1-clocks/clockstest"
	"distlabs/lab1-clocks/replicatest"
	"distlabs/labrpc"
)

// The grader replaces this file by the public tests. The file declares the functions of
// the public tests that the hidden tests use, so that editors and go vet find them. With
// "go test" the hidden tests are skipped.

func TestMain(m *testing.M) { skip.Hidden(m) }

const ms = time.Millisecond

var (
	badLink    labrpc.Link
	runSite    func(*testing.T, clockstest.Physical, func(*clockstest.Site))
	runGroup   func(*testing.T, clockstest.Averaging, func(*clockstest.Group))
	runLamport func(*testing.T, clockstest.Processes, func(*clockstest.Cast[clocksapi.Stamp]))
	runVector  func(*testing.T, clockstest.Processes, func(*clockstest.Cast[clocksapi.Vector]))

	runReplicas func(*testing.T, labrpc.Link, func(*replicatest.Cluster))
)
