package main

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"

	"github.com/rogpeppe/go-internal/testscript"
)

// scriptOpenDebug runs lab debug until it has printed its address, and saves that page as page.html.
func scriptOpenDebug(ts *testscript.TestScript, _ bool, args []string) {
	cmd := exec.Command(ts.Getenv("LAB"), append([]string{"debug"}, args...)...)
	cmd.Dir = ts.Getenv("WORK")
	cmd.Env = append(cmd.Environ(), asLab+"=1", "CI=")
	cmd.Stderr = ts.Stderr()
	out, err := cmd.StdoutPipe()
	ts.Check(err)
	ts.Check(cmd.Start())
	defer cmd.Wait()
	defer cmd.Process.Signal(os.Interrupt)
	address := ""
	for lines := bufio.NewScanner(out); address == "" && lines.Scan(); {
		fmt.Fprintln(ts.Stdout(), lines.Text())
		address = regexp.MustCompile(`http://127\.0\.0\.1:\S+`).FindString(lines.Text())
	}
	reply, err := http.Get(address)
	ts.Check(err)
	defer reply.Body.Close()
	page, err := io.ReadAll(reply.Body)
	ts.Check(err)
	ts.Check(os.WriteFile(ts.MkAbs("page.html"), page, 0o666))
}
