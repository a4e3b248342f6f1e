package pitfalls_test

import (
	"testing"

	strict "distlabs/labrpc/simtest/testdata/pitfalls/lab0-strict-deadline"
)

func TestStrictSleep(t *testing.T) { started(t, strict.Sleep) }

func TestStrictTimer(t *testing.T) { started(t, strict.Timer) }

func TestStrictEventLoop(t *testing.T) { started(t, strict.EventLoop) }
