package kvraft_test

import (
	"testing"
	"time"

	"distlabs/grader/skip"
	"distlabs/lab5-kvraft/kvapi"
	"distlabs/lab5-kvraft/kvtest"
	"distlabs/lab5-kvraft/txntest"
)

// The grader builds the tests of this folder together with the public tests, in place of
// this file. It declares what they use of them, so that editors and go vet resolve it, and
// "go test" skips them.

//lint:file-ignore U1000 Instructors' own hidden tests may use any of these names.

func TestMain(m *testing.M) { skip.Hidden(m) }

const (
	ms   = time.Millisecond
	soon = 12 * time.Second

	drift = 0.2
)

type (
	options = kvtest.Options
	cluster = kvtest.Cluster
	stage   = kvtest.Stage
	play    = kvtest.Play
)

var (
	few, busy, steady kvtest.Load
	fast, often       kvapi.Options

	tolerant                     func(options) options
	leased                       func() options
	withSnapshots, withFastReads func(on bool, o options) options

	constructors  func() kvtest.Made
	run           func(*testing.T, options, func(*cluster))
	onLogs        func(t *testing.T, servers int, body func(*stage))
	onTrimmedLogs func(t *testing.T, servers, maxState int, body func(*stage))
	onFastLogs    func(*testing.T, func(*stage))
	onServers     func(t *testing.T, servers int, body func(*play))
	runGroups     func(t *testing.T, groups int, o options, body func(*cluster))
	onGroups      func(t *testing.T, maxState int, body func(*stage))
	runTxns       func(*testing.T, txntest.Setup, func(*txntest.Cluster))
	runGroupTxns  func(*testing.T, txntest.Setup, func(*txntest.Groups))

	proposeInOrder func(*stage, []kvapi.Command) ([]*kvtest.Client, []*kvtest.Asked)
)
