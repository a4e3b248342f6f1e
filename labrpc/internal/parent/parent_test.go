package parent

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// If the process that has started this program is killed, this program notices it. It cannot wait for it like
// for a child.
func TestWait(t *testing.T) {
	again := func(role string) *exec.Cmd {
		c := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		c.Env = append(os.Environ(), "ROLE="+role)
		return c
	}
	switch os.Getenv("ROLE") {
	case "parent":
		c := again("child")
		c.Stdout = os.Stdout
		c.Run()
		return
	case "child":
		parent := os.Getppid()
		fmt.Println("waiting")
		Wait(parent)
		fmt.Println("the parent has ended")
		return
	}
	parent := again("parent")
	out, err := parent.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, parent.Start())
	lines := bufio.NewScanner(out)
	require.True(t, lines.Scan())
	require.Equal(t, "waiting", lines.Text())
	require.NoError(t, parent.Process.Kill())
	require.True(t, lines.Scan())
	require.Equal(t, "the parent has ended", lines.Text())
	parent.Wait() // its error is that it was killed
}
