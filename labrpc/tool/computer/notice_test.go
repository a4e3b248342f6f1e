package computer

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOnlyLongCompilationsHaveANotice(t *testing.T) {
	t.Setenv(noticeVariable, "")
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		n := &notices{out: &out}
		compile := func(what string, takes time.Duration) {
			done := n.compiling(what)
			time.Sleep(takes)
			done()
			time.Sleep(time.Minute)
			synctest.Wait()
		}

		compile("the tests", 4*time.Second)
		require.Empty(t, out.String())

		compile("the tests", 6*time.Second)
		compile("the tests", time.Hour)
		compile("the debugger", 6*time.Second)
		require.Equal(t, "Go is compiling the tests. This can take a few minutes the first time.\n", out.String())

		out.Reset()
		started := &notices{out: &out} // a program that inherits the environment
		started.announce("the tests")
		require.Empty(t, out.String())
	})
}
