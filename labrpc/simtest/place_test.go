package simtest

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

func TestARunKnowsItsNumberAndPlace(t *testing.T) {
	helper := func() (r result.Result) {
		Run(t, Options{}, func(w *World) { r = w.run.result })
		return r
	}
	_, _, line, _ := runtime.Caller(0)
	first := helper()
	second := helper()
	for i, r := range []result.Result{first, second} {
		require.Equal(t, i+1, r.Run)
		require.Equal(t, fmt.Sprint("place_test.go:", line+i+1), r.Place)
	}
}
