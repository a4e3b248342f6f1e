package leaveout

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
)

// The program prints what most of its statements change.
const program = `package main

import "fmt"

type flag bool

type list struct{ items []int }

func (l *list) add(n int) { l.items = append(l.items, n) }

func size(n int) (name string) {
	switch {
	case n > 10:
		return "large"
	case n > 5 || n < 0:
		name = "odd"
		return
	}
	return "small"
}

func main() {
	l := new(list)
	var on flag
	for i := range 4 {
		if i == 1 {
			continue
		}
		l.add(i)
	}
	on = true
	if on && len(l.items) > 1 && l.items[0] == 0 {
		l.items[0]--
	} else {
		l.items = nil
	}
	func() {
		defer l.add(7)
		if len(l.items) > 9 {
			fmt.Println("many")
			return
		}
		l.add(8)
	}()
	const two = 2
	var small int64 = min(two, 1)
	least := min(len(l.items), two)
	fmt.Println(l.items, size(11), size(6), size(-1), size(1), least, max(least, int(small)+7))
}
`

// A program may declare the names of packages and those of package builtin.
const names = `package main

func cmp() int      { return 1 }
func switches() int { return cmp() }

type (
	byte   struct{}
	uint16 struct{}
	any    struct{}
)
`

func TestSwitch(t *testing.T) {
	files, all, err := Switch(source.New(map[string][]byte{"main.go": []byte(program), "names.go": []byte(names)}))
	require.NoError(t, err)
	dir := t.TempDir()
	files["go.mod"] = []byte("module distlabs\n\ngo 1.27.0\n")
	const used = "labrpc/switches"
	require.NoError(t, os.MkdirAll(filepath.Join(dir, used), 0o755))
	files[used+"/switches.go"], err = os.ReadFile("../../switches/switches.go")
	require.NoError(t, err)
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o644))
	}
	build := exec.Command("go", "build", "-o", "program", ".")
	build.Dir = dir
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	run := func(number int) string {
		cmd := exec.Command(filepath.Join(dir, "program"))
		cmd.Env = []string{
			fmt.Sprintf("%s=%d", Variable, number),
			Reached + "=" + filepath.Join(dir, fmt.Sprint("reached", number)),
		}
		out, err := cmd.CombinedOutput()
		if err != nil {
			return "panic"
		}
		return strings.TrimSpace(string(out))
	}
	require.Equal(t, "[-1 2 3 8 7] large odd odd small 2 8", run(0))
	reached, err := os.ReadFile(filepath.Join(dir, "reached0"))
	require.NoError(t, err)
	require.Equal(t, len(all)-3, strings.Count(string(reached), "\n"), "all but three, which the program does not run")
	lines := strings.Split(program, "\n")
	got := make(map[string]string)
	for _, st := range all {
		text := strings.TrimSuffix(strings.TrimPrefix(st.Text, "if "), " …")
		require.True(t, strings.HasPrefix(lines[st.Line-1][st.Column-1:], text), "%s: column %d", st, st.Column)
		got[st.Function+": "+st.Text] = run(st.Number)
		number, err := Find(all, st.Place())
		require.NoError(t, err)
		require.Equal(t, fmt.Sprint(st.Number), number, "the place of %s is that of another statement", st)
		if always, ok := Always(st); ok {
			got[st.Function+": always "+always.Text] = run(always.Number)
			number, err := Find(all, always.Place())
			require.NoError(t, err)
			require.Equal(t, fmt.Sprint(always.Number), number)
		}
	}
	require.Equal(t, map[string]string{
		"list.add: l.items = append(l.items, n)":                 "[] large odd odd small 0 8",
		"size: switch { …":                                       "[-1 2 3 8 7] small small small small 2 8",
		"size: always n > 10":                                    "[-1 2 3 8 7] large large large large 2 8",
		"size: always n > 5 || n < 0":                            "[-1 2 3 8 7] large odd odd odd 2 8",
		"main: always i == 1":                                    "[8 7] large odd odd small 2 8",
		"main: always len(l.items) > 9":                          "many\n[-1 2 3 7] large odd odd small 2 8",
		"main: always on && len(l.items) > 1 && l.items[0] == 0": "[-1 2 3 8 7] large odd odd small 2 8",
		"size: if n > 10":                                        "[-1 2 3 8 7] odd odd odd small 2 8",
		"size: if n > 5 || n < 0":                                "[-1 2 3 8 7] large small small small 2 8",
		"size: n > 5":                                            "[-1 2 3 8 7] large small odd small 2 8",
		"size: n < 0":                                            "[-1 2 3 8 7] large odd small small 2 8",
		"size: name = \"odd\"":                                   "[-1 2 3 8 7] large   small 2 8",
		"main: for i := range 4":                                 "[8 7] large odd odd small 2 8",
		"main: if i == 1":                                        "[-1 1 2 3 8 7] large odd odd small 2 8",
		"main: l.add(i)":                                         "[8 7] large odd odd small 2 8",
		"main: on = true":                                        "[8 7] large odd odd small 2 8",
		"main: if on && len(l.items) > 1 && l.items[0] == 0":     "[8 7] large odd odd small 2 8",
		"main: on":                                               "[-1 2 3 8 7] large odd odd small 2 8",
		"main: len(l.items) > 1":                                 "[-1 2 3 8 7] large odd odd small 2 8",
		"main: l.items[0] == 0":                                  "[-1 2 3 8 7] large odd odd small 2 8",
		"main: l.items[0]--":                                     "[0 2 3 8 7] large odd odd small 2 8",
		"main: l.items = nil":                                    "[-1 2 3 8 7] large odd odd small 2 8",
		"main: func() { …":                                       "[-1 2 3] large odd odd small 2 8",
		"main: defer l.add(7)":                                   "[-1 2 3 8] large odd odd small 2 8",
		"main: if len(l.items) > 9":                              "[-1 2 3 8 7] large odd odd small 2 8",
		"main: fmt.Println(\"many\")":                            "[-1 2 3 8 7] large odd odd small 2 8",
		"main: return":                                           "[-1 2 3 8 7] large odd odd small 2 8",
		"main: l.add(8)":                                         "[-1 2 3 7] large odd odd small 2 8",
		"main: len(l.items)":                                     "[-1 2 3 8 7] large odd odd small 2 8",
		"main: two":                                              "[-1 2 3 8 7] large odd odd small 5 8",
		"main: least":                                            "[-1 2 3 8 7] large odd odd small 2 8",
		"main: int(small)+7":                                     "[-1 2 3 8 7] large odd odd small 2 2",
		"main: fmt.Println(l.items, size(11), size(6), size(-1), size(1), least, max(least, int(small)+7))": "",
	}, got)
}
