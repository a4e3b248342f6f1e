package runner

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/labrpc"
)

// A warning names a changed course file only if the submitted code may need the change.
func TestChangesToCourseFiles(t *testing.T) {
	skipInMakeTest(t)
	const (
		api    = "lab0-toy/toyapi/api.go"
		module = "module distlabs\n\ngo 1.26.0\n"
	)
	course := toyCourse(t)
	course.Root = t.TempDir()
	originals := map[string]string{
		"go.mod":            module,
		"labrpc/call.go":    "package labrpc\nfunc Call(n int) {}\n",
		"lab0-toy/given.go": "package toy\n",
		"lab0-toy/greet.go": "package toy\n",
		api:                 "package toyapi\ntype Msg struct{ Index int }\ntype Peer interface{ Kill() }\n",
	}
	intaketest.Write(t, course.Root, originals)
	const code = "package toy\nfunc f(m toyapi.Msg, _ toyapi.Peer) { labrpc.Call(m.Index + m.Term + toyapi.Most + helper()) }\n"
	for _, c := range []struct{ file, text, want string }{
		{api, originals[api], ""},
		{api, originals[api] + "func Unused() {}\n", ""},
		{api, "package toyapi\ntype Msg struct{ Index, Term int }\n", "Msg.Term"},
		{api, "package toyapi\ntype Msg struct{ Index int64 }\n", "Msg.Index"},
		{api, "package toyapi\ntype Peer interface{}\n", "Peer"},
		{"lab0-toy/toyapi/more.go", "package toyapi\nconst Most = 1\n", "Most"},
		{"lab0-toy/given.go", "package toy\nfunc helper() int { return 1 }\n", "helper"},
		{"labrpc/call.go", "package labrpc\nfunc Call(n int) { helper() }\nfunc helper() { println() }\n", ""},
		{"labrpc/call.go", "package labrpc\nfunc Call(n any) {}\n", "Call"},
		{"go.mod", "module distlabs\ngo 1.26.5\n", ""},
		{"go.mod", "module distlabs\ngo 1.27.0\n", "go1.27"},
	} {
		entries := []intaketest.Entry{intaketest.File("lab0-toy/greet.go"), intaketest.File(c.file)}
		entries[0].Text = code
		entries[1].Text = c.text
		work := intaketest.NewWork(t)
		work.Commit(1, map[string]string{"lab0-toy/greet.go": code, c.file: c.text})
		folder := t.TempDir()
		require.NoError(t, os.CopyFS(folder, os.DirFS(work.Dir)))
		require.NoError(t, os.RemoveAll(folder+"/.git"))
		for _, path := range []string{
			folder,
			work.Bare(),
			intaketest.Zip(t, t.TempDir()+"/ada.zip", entries...),
			intaketest.Tar(t, t.TempDir()+"/ada.tar.gz", entries...),
		} {
			warnings := course.Inspect(intake.At(path), &course.Labs[0]).Warnings
			if c.want == "" {
				require.Empty(t, warnings, "%s: %s", path, c.text)
				continue
			}
			require.Len(t, warnings, 1, "%s: %s", path, c.text)
			require.Contains(t, warnings[0], c.file)
			require.Contains(t, warnings[0], c.want)
		}
	}
}

// skipInMakeTest skips a test that takes seconds. It still runs with the short tests under the race detector.
func skipInMakeTest(t *testing.T) {
	t.Helper()
	if testing.Short() && !labrpc.RaceEnabled {
		t.Skip("takes seconds; make test-all runs it")
	}
}
