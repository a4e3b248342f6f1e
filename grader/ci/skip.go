package ci

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
)

// listVariable names the file in which .ci/run collects the skipped tests, one on each line.
const listVariable = "DISTLABS_SKIPPED"

// Skip skips a test. In CI, it also adds the test and the first line of the reason to CI's list. Without -v, go
// test prints "ok" for a package whose tests were skipped, so a sandbox could go untested without anybody noticing.
//
//	if _, err := sandbox.Find(t.Context(), tier); err != nil {
//		ci.Skip(t, "this sandbox does not work here: %v", err)
//	}
func Skip(t testing.TB, format string, args ...any) {
	t.Helper()
	reason := fmt.Sprintf(format, args...)
	if list := os.Getenv(listVariable); list != "" {
		firstLine, _, _ := strings.Cut(reason, "\n")
		if err := addLine(list, t.Name()+", because "+firstLine); err != nil {
			t.Fatalf("tell CI that the test was skipped: %v\n%s", err, reason)
		}
	}
	t.Skip(reason)
}

// SkipUnlessRoot skips a test of the separate users that only root can give to boxes. It doesn't add the test to CI's list,
// because one job deliberately runs as an ordinary user. Instead, .ci/needs reports if no job runs as root.
func SkipUnlessRoot(t testing.TB) {
	t.Helper()
	if os.Getuid() != 0 {
		t.Skip("only root can give boxes their own users")
	}
}

// addLine appends a line in a single write, because several packages are tested at once.
func addLine(path, line string) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err != nil {
		return err
	}
	_, err = file.WriteString(line + "\n")
	return errors.Join(err, file.Close())
}
