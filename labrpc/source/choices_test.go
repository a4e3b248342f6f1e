package source

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The programs in testdata/choices have the same results with the real constructs and after the rewriting.
func TestRewrittenProgramsBehaveTheSame(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles programs")
	}
	program, err := filepath.Abs(filepath.Join("testdata", "choices", "program.go"))
	require.NoError(t, err)
	text, err := os.ReadFile(program)
	require.NoError(t, err)
	dir := t.TempDir()
	rewritten, overlay := filepath.Join(dir, "program.go"), filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(rewritten, seededText(string(text)), 0o666))
	require.NoError(t, WriteOverlay(map[string]string{program: rewritten}, overlay))
	for _, args := range [][]string{
		{"./testdata/choices"},
		{"-overlay", overlay, "./testdata/choices", "-rewritten"},
	} {
		out, err := exec.Command("go", append([]string{"test", "-vet=off", "-count=1"}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
}

func seededText(text string) []byte {
	return WithSeededChoices(map[string][]byte{"a.go": []byte(text)})["a.go"]
}

// Text that gofmt would change is rewritten into correct syntax, too.
func TestRewritingWithoutSpaces(t *testing.T) {
	const text = `package p;import("time";"maps");func f(c chan int,m map[int]int)int{for k:=range(m){select{case(c)<-k:` +
		`case<-time.After(1):for k=range maps.Keys(m){}}};for k,
	v:=range
	m{_,_=k,v};if<-c>0{return<-c};switch<-c{};return 0}// end`
	for _, changed := range [][]byte{seededText(text), WithPauses(map[string][]byte{"a.go": []byte(text)})["a.go"]} {
		require.NoError(t, New(map[string][]byte{"a.go": changed}).Err(), "%s", changed)
		require.Contains(t, string(changed), "return pausing.Received(<-c)")
		require.Contains(t, strings.Split(string(changed), "\n")[2], "// end")
	}
}

func TestConstructsThatAreLeftAlone(t *testing.T) {
	for _, body := range []string{
		"for range m {}",
		"for s[0] = range m {}",
		"for k := range other.Map { _ = k }",
		"_ = slices.Sorted(maps.Keys(m))",
		"_ = maps.Keys[map[int]int]",
		"select { case c <- 1: default: }",
		"select { case c <- 1: case f(): }",
		"t := time.NewTimer(1); _ = len(t.C)",
		"time := time.Now(); time.After(time)",
	} {
		text := `package p; import ("maps"; "other"; "slices"; "time")
			func f(m map[int]int, s []int, c chan int) { ` + body + " }"
		require.NotContains(t, string(seededText(text)), "labrpc/seeded", body)
	}
}

// A print statement or a comment must not change the choices of a run.
func TestPlacesDoNotDependOnLines(t *testing.T) {
	const text = `package p; import "math/rand/v2"; func f() { rand.Int(); rand.Int() }; func g() { rand.Int() }`
	places := func(text string) []string {
		return regexp.MustCompile(`Rand\(\d+\)`).FindAllString(string(seededText(text)), -1)
	}
	before := places(text)
	require.Len(t, before, 3)
	require.NotEqual(t, before[0], before[1])
	require.NotEqual(t, before[0], before[2])
	require.Equal(t, before, places(strings.ReplaceAll(text, "{ ", "{ // a comment\n println(); ")))
}
