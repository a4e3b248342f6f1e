package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/support/testcache"
	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/result"
)

// refused has an example for each rule whose violation the grader refuses.
var refused = []struct{ rule, code string }{
	{"Directive", "//go:norace\nfunc f() {}"},
	{"ForbiddenImport", "import _ \"unsafe\""},
	{"HarnessOnly", "import \"distlabs/labrpc\"\n\nvar _ = labrpc.MakeNetwork"},
	{"InitGoroutine", "func init() { go f() }\n\nfunc f() {}"},
	{"PackageChannel", "var stop = make(chan int)"},
	{"PackageLock", "import \"sync\"\n\nvar mu sync.Mutex"},
	{"PackageState", "var calls int\n\nfunc f() { calls++ }"},
	{"PackageTimer", "import \"time\"\n\nvar tick = time.NewTicker(time.Second)"},
	{"PerfectTime", "import \"time\"\n\nfunc f() { time.Sleep(1) }"},
	{"RealNetwork", "import _ \"net/http\""},
	{"SharedState", "import \"log\"\n\nfunc f() { log.Default() }"},
	{"TooLong", "//" + strings.Repeat("x", 1<<20)},
}

// If the grader would refuse a lab, its public tests fail with the same message, and so
// do those of a lab that builds on it.
func TestWhatTheGraderRefusesFailsThePublicTests(t *testing.T) {
	for _, tc := range refused {
		t.Run(tc.rule, func(t *testing.T) {
			text := []byte("package lab\n\n" + tc.code + "\n")
			for _, lab := range []string{"lab1-clocks", "lab4-raft"} {
				if tc.rule == "PerfectTime" && lab != "lab1-clocks" {
					continue
				}
				root := t.TempDir()
				for _, name := range []string{lab, "lab5-kvraft"} {
					require.NoError(t, os.Mkdir(filepath.Join(root, name), 0o755))
				}
				require.Nil(t, refusalIn(filepath.Join(root, lab)))
				require.NoError(t, os.WriteFile(filepath.Join(root, lab, "a.go"), text, 0o644))
				f := refusalIn(filepath.Join(root, lab))
				require.NotNil(t, f)
				require.Equal(t, tc.rule, f.Rule)
				require.Equal(t, result.Refused, f.Cause)
				found := lint.Check(course.Find(lab), map[string][]byte{lab + "/a.go": text})
				require.Equal(t, []string{found[0].Refusal()}, f.Detail)
				if lab == "lab4-raft" {
					require.Equal(t, f.Detail, refusalIn(filepath.Join(root, "lab5-kvraft")).Detail)
				}
			}
		})
	}
}

// The table above contains all rules for which the lint reports an error.
func TestEachRuleThatRefusesIsTested(t *testing.T) {
	messages, err := os.ReadFile("../lint/testdata/messages.txt")
	require.NoError(t, err)
	tested := map[string]bool{}
	for _, tc := range refused {
		tested[tc.rule] = true
	}
	for _, m := range regexp.MustCompile(`(?m)^\S+\.go:\d+:\d+: (\w+): `).FindAllStringSubmatch(string(messages), -1) {
		if m[1] != "warning" {
			require.True(t, tested[m[1]], m[1])
		}
	}
}

func TestARefusedLabFailsInGoTest(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}
	const lab = "./testdata/pitfalls/lab0-refused"
	testcache.Packages(t, lab)
	out, err := exec.Command("go", "test", "-vet=off", lab).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), "PackageState at 0.000s: "+lint.Refusal)
	require.Contains(t, string(out), "lab0-refused/node.go:4: PackageState: ")
	require.Contains(t, string(out), "reproduce:  go tool lab lint lab0-refused\n")
}

// Warnings, files that go does not build, and folders of the course do not fail a test.
func TestWhatTheGraderRunsIsNotRefused(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "lab4-raft")
	require.NoError(t, os.Mkdir(dir, 0o755))
	for name, text := range map[string]string{
		"a.go":         "package raft\n\nimport \"math/rand\"\n\nfunc f() int { return rand.Int() }\n",
		"a_test.go":    "package raft\n\nimport _ \"unsafe\"\n",
		"a_plan9.go":   "package raft\n\nimport _ \"unsafe\"\n",
		"a_scratch.go": "//go:build ignore\n\npackage main\n\nimport _ \"unsafe\"\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	require.Nil(t, refusalIn(dir))
	require.Nil(t, refusalIn("."))
}
