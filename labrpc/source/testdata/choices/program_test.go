package choices

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"

	"distlabs/labrpc/seeded"
)

var rewritten = flag.Bool("rewritten", false, "program.go has been rewritten")

func inRun(t *testing.T, seed uint64, f func()) {
	synctest.Test(t, func(*testing.T) {
		end := seeded.Begin(seed)
		defer end()
		f()
	})
}

func TestFixed(t *testing.T) {
	commentAt = func(file string, line int) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		_, comment, _ := strings.Cut(strings.Split(string(text), "\n")[line-1], "// ")
		return comment
	}
	for _, program := range fixed {
		for seed := range uint64(20) {
			var l log
			inRun(t, seed, func() { program.run(&l) })
			if got := strings.Join(l.words, " "); got != program.want {
				t.Fatalf("seed %d: got %q, want %q", seed, got, program.want)
			}
		}
	}
}

func TestRandom(t *testing.T) {
	if !*rewritten {
		t.Skip("Go makes the choices")
	}
	for name, program := range random {
		results := make(map[string]bool)
		for seed := range uint64(40) {
			var first, second string
			inRun(t, seed, func() { first = fmt.Sprint(program()) })
			inRun(t, seed, func() { second = fmt.Sprint(program()) })
			if first != second {
				t.Errorf("%s, seed %d: %s, and then %s", name, seed, first, second)
			}
			results[first] = true
		}
		if len(results) < 2 {
			t.Errorf("%s does not depend on the seed", name)
		}
	}
}
