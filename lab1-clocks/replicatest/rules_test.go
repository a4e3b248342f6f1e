package replicatest

import (
	"testing"

	"distlabs/labrpc/trace/tracetest"
)

func TestRules(t *testing.T) { tracetest.CheckRules(t, AllRules) }
