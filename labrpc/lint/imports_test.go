package lint_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/lint"
)

// Forbidden imports, names and comments are reported at their line.
func TestStrangers(t *testing.T) {
	lab := course.Lab{Dir: "lab4-raft", On: []string{"lab2-election"}, Imports: []string{"html"}}
	for _, tc := range []struct{ name, code, want string }{
		{"packages that compute", "import (\n\"slices\"\n\"sync\"\n)\nvar _ = slices.Max[[]int]\nvar _ sync.Mutex", ""},
		{"the api of the lab", "import _ \"distlabs/lab4-raft/raftapi\"", ""},
		{"the api of a lab that it builds on", "import _ \"distlabs/lab2-election/electionapi\"", ""},
		{"a lab that it builds on", "import _ \"distlabs/lab2-election\"", ""},
		{"a package of Imports", "import _ \"html\"", ""},
		{"the lab itself", "import _ \"distlabs/lab4-raft\"", "lab4-raft"},
		{"the lab's tests", "import _ \"distlabs/lab4-raft/rafttest\"", "rafttest"},
		{"another lab", "import _ \"distlabs/lab1-clocks\"", "lab1-clocks"},
		{"the api of another lab", "import _ \"distlabs/lab1-clocks/clocksapi\"", "lab1-clocks/clocksapi"},
		{"a package of another module", "import _ \"lab4-raft/raftapi\"", "lab4-raft/raftapi"},
		{"our fmt", `import _ "distlabs/labrpc/fmt"`, `import "fmt"`},
		{"our sync", `import _ "distlabs/labrpc/sync"`, `import "sync"`},
		{"our sync/atomic", `import _ "distlabs/labrpc/sync/atomic"`, `import "sync/atomic"`},
		{"comparing by reflection", "import \"reflect\"\nvar _ = reflect.DeepEqual", ""},
		{"reading by reflection", "import \"reflect\"\nvar _ = reflect.ValueOf", "reflect.ValueOf"},
		{"a package that returns the first of two equal values", "import _ \"unique\"", "Package unique"},
		{"files", "import \"os\"\nvar _ = os.Open", "os.Open"},
		{"files by another name", "import fmt \"os\"\nvar _ = fmt.Open", "fmt.Open"},
		{"files by a dot", "import . \"os\"\nvar _ = Open", "\"os\""},
		{"a path with an escape sequence", "import \"\\x6fs\"\nvar _ = os.Open", "os.Open"},
		{"a variable of the student", "import \"os\"\nvar verbose = os.Getenv(\"VERBOSE\") != \"\"", ""},
		{"a variable of the Go runtime", "import \"os\"\nfunc f() { os.Getenv(\"GOMAXPROCS\") }", "os.Getenv"},
		{"a computed name", "import \"os\"\nfunc f(s string) { os.LookupEnv(s) }", "os.LookupEnv"},
		{"the function as a value", "import \"os\"\nfunc f() { get := os.Getenv; get(\"GORACE\") }", "os.Getenv"},
		{"printing to stderr", "import (\n\"fmt\"\n\"os\"\n)\nfunc f() { fmt.Fprintln(os.Stderr, 1) }", ""},
		{
			name: "slog to stderr",
			code: "import (\n\"log/slog\"\n\"os\"\n)\nfunc f() { slog.New(slog.NewJSONHandler(os.Stderr, nil)) }",
			want: "",
		},
		{
			name: "a table to stdout",
			code: "import (\n\"os\"\n\"text/tabwriter\"\n)\n" +
				"func f() { tabwriter.NewWriter(os.Stdout, 0, 8, 1, ' ', 0) }",
			want: "",
		},
		{"writing to stderr", "import \"os\"\nfunc f() { os.Stderr.WriteString(\"x\") }", ""},
		{"the descriptor of stderr", "import \"os\"\nfunc f() { os.Stderr.Fd() }", "os.Stderr"},
		{"closing stderr", "import \"os\"\nfunc f() { os.Stderr.Close() }", "os.Stderr"},
		{"the package that reports results", "import \"distlabs/labrpc/attest\"", "Package distlabs/labrpc/attest"},
		{"an unknown module", "import \"github.com/evil/evil\"", "github.com/evil/evil"},
		{"an import without a name", "import _ \"unsafe\"", "Package unsafe"},
		{"embedding", "import \"embed\"", "Package embed"},
		{"embedding without the import", "//go:embed secret.txt\nvar secret string", "go:embed"},
		{"an allowed name of labrpc", "import \"distlabs/labrpc\"\nvar _ *labrpc.ClientEnd", ""},
		{"another network", "import \"distlabs/labrpc\"\nvar _ = labrpc.MakeNetwork()", "labrpc.MakeNetwork"},
		{"another network by another name", "import l \"distlabs/labrpc\"\nfunc f() { g(l.SetHost) }", "l.SetHost"},
		{"another network by a dot", "import . \"distlabs/labrpc\"\nfunc f() { SetHost(nil) }", "\"distlabs/labrpc\""},
		{"complaints of gob", "import \"distlabs/labgob\"\nvar _ = labgob.Listen", "labgob.Listen"},
	} {
		found := lint.Check(lab, map[string][]byte{"x.go": []byte("package raft\n\n" + tc.code + "\n")})
		if tc.want == "" {
			require.Empty(t, found, tc.name)
			continue
		}
		require.Len(t, found, 1, tc.name)
		require.Contains(t, found[0].Text, tc.want, tc.name)
		require.False(t, found[0].Warning, tc.name)
		require.GreaterOrEqual(t, found[0].Line, 3, tc.name)
	}
}
