package lint

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

// shapes are programs of n similar parts, for which a careless check would take
// quadratic time.
var shapes = map[string]func(n int) string{
	"calls under a lock": func(n int) string {
		return "func (s *S) f() {\n s.mu.Lock()\n" + strings.Repeat(" s.g()\n", n) + "}\n" +
			"func (s *S) g() {\n" + strings.Repeat(" s.n++\n", n) + "}\n"
	},
	"functions that call each other under a lock": func(n int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, "func (s *S) f%d() { s.mu.Lock(); s.f%d(); s.f%d(); s.mu.Unlock() }\n", i, i+1, i*7%n)
		}
		return b.String()
	},
	"a chain of methods under read locks": func(n int) string {
		var b strings.Builder
		b.WriteString("type S struct{ a, b *S; mu time.Time }\n")
		for i := range n {
			fmt.Fprintf(&b, "func (s *S) f%d() { s.mu.RLock(); s.a.f%d(); s.b.f%d(); s.mu.RUnlock() }\n", i, i+1, i+1)
		}
		return b.String()
	},
	"handlers that call each other": func(n int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, "func (s *S) F%d(a *A, b *B) { s.F%d(a, b); s.F%d(a, b); s.Call(\"S.F%d\", a, b) }\n",
				i, i+1, i*7%n, i)
		}
		return b.String()
	},
	"times in times": func(n int) string {
		return "func f() { g(" + strings.Repeat("time.Now(", n) + strings.Repeat(")", n) + ") }\n"
	},
	"times in times in a variable": func(n int) string {
		return "var x = " + strings.Repeat("g(time.Now, ", n) + strings.Repeat(")", n) + "\n"
	},
	"locks of locks": func(n int) string {
		return "type T struct{ mu *T }\nfunc (t *T) Lock() *T { return t }\nfunc f(t *T) { t" +
			strings.Repeat(".mu.Lock()", n) + " }\n"
	},
	"goroutines and selects in each other": func(n int) string {
		return "func f() {" + strings.Repeat(" go func() { go f(); for { select { case <-c: wg.Add(1);", n) +
			strings.Repeat("break } } }();", n) + "}\n"
	},
	"loops in loops": func(n int) string {
		return "func f() {" + strings.Repeat(" for { mu.Lock();", n) + strings.Repeat("}", n) + "}\n"
	},
	"functions in functions that do not unlock": func(n int) string {
		return "func f() {" + strings.Repeat(" mu.Lock(); _ = func() {", n) + strings.Repeat("}", n) + "}\n"
	},
	"returns without an unlock": func(n int) string {
		return "func (s *S) F() {\n s.mu.Lock()\n" + strings.Repeat(" if s.n > 0 { return }\n", n) +
			" s.mu.Unlock()\n}\n" +
			"func (s *S) g() {\n" + strings.Repeat(" s.F()\n", n) + "}\n"
	},
	"loops beside each other": func(n int) string {
		return strings.Repeat("func f() { for !killed() { g() } }\n", n) +
			"func g() {" + strings.Repeat("n++\n", n) + "}\n"
	},
	"receives from receives": func(n int) string {
		return "func f() { select { case " + strings.Repeat("<-", n) + "c: } }\n"
	},
	"functions in functions": func(n int) string {
		return "func f() { _ = " + strings.Repeat("func() { _ = ", n) + "1" + strings.Repeat("}", n) + "}\n"
	},
	"many variables of one type": func(n int) string {
		return "type T struct {" + strings.Repeat(" a int;", n) + "}\nvar (" + strings.Repeat(" x T;", n) + ")\n"
	},
	"many variables of one value": func(n int) string {
		return "var x" + strings.Repeat(", x", n) + " = f(" + strings.Repeat("1,", n) + ")\n"
	},
	"copies of copies": func(n int) string {
		var b strings.Builder
		b.WriteString("var x0 = []int{1}\nfunc f() {\n")
		for i := range n {
			fmt.Fprintf(&b, " x%d := x%d\n", i+1, i)
		}
		return b.String() + "}\n"
	},
	"many variables passed to one function": func(n int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, "var x%d = []int{1}\nfunc f%d() { g(x%d) }\n", i, i, i)
		}
		return b.String() + "func g(x []int) {" + strings.Repeat(" _ = x[0];", n) + "}\n"
	},
	"a struct changed in nested loops": func(n int) string {
		return "type T struct{ a, b int }\nfunc f(t T) {" + strings.Repeat(" for t.a > 0 { u := t; u.b = t.b;", n) +
			strings.Repeat("}", n) + "}\n"
	},
	"many calls of a long setter": func(n int) string {
		return "type T struct{ a int }\nfunc (t *T) set() {" + strings.Repeat(" t.a++;", n) + "}\n" +
			"func f(t T) {" + strings.Repeat(" t.set();", n) + "}\n"
	},
	"many fields in one assignment": func(n int) string {
		return "type T struct{ a int }\nfunc f(t T) { t.a" + strings.Repeat(", t.a", n) + " = g() }\n"
	},
	"a channel passed down a chain": func(n int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, "func f%d(c chan int) { c = make(chan int); f%d(c); c <- 1\n", i, (i+1)%n)
			b.WriteString(" select { case <-c: case <-time.After(d): } }\n")
		}
		return b.String()
	},
	"many channels in one select with many callers": func(n int) string {
		var makes, cases strings.Builder
		for i := range n {
			fmt.Fprintf(&makes, " c%d := make(chan int)\n", i)
			fmt.Fprintf(&cases, " case <-c%d: f()\n case c%d <- 1:\n", i, i)
		}
		return "func f() {" + makes.String() + "select {" + cases.String() + " case <-time.After(d): } }\n"
	},
	"timeouts in timeouts": func(n int) string {
		return "func f() {" +
			strings.Repeat(" c := make(chan int); c <- 1; for { select { case <-c: return; case <-time.After(d):", n) +
			strings.Repeat("return } };", n) + "}\n"
	},
	"copies of what others share": func(n int) string {
		return "func f() { x := io.EOF\n" + strings.Repeat(" x = io.EOF\n", n) + "}\n"
	},
}

// A program of twice the size takes twice the work, so that a large submission cannot
// block the grader.
func TestWorkGrowsWithTheText(t *testing.T) {
	const n = 500
	for name, shape := range shapes {
		steps := func(n int) int {
			text := []byte("package x\n\nimport (\"io\"; \"time\")\n\n" + shape(n))
			k := check(course.Find("lab1-clocks"), map[string][]byte{"x.go": text})
			return k.steps + k.Steps()
		}
		once, twice := steps(n), steps(2*n)
		require.Greater(t, once, n, name)
		require.Less(t, float64(twice), 2.2*float64(once), "%s: %d steps, then %d", name, once, twice)
	}
}

func BenchmarkCheck(b *testing.B) {
	for name, shape := range shapes {
		b.Run(strings.ReplaceAll(name, " ", "-"), func(b *testing.B) {
			text := []byte("package x\n\nimport (\"io\"; \"time\")\n\n" + shape(10_000))
			b.SetBytes(int64(len(text)))
			for b.Loop() {
				Check(course.Find("lab1-clocks"), map[string][]byte{"x.go": text})
			}
		})
	}
}

// More than a megabyte is not read, and a program that is nested too deeply has a syntax
// error.
func TestWhatIsTooMuch(t *testing.T) {
	files := map[string][]byte{"a.go": []byte("package x\n"), "b.go": make([]byte, maxSource)}
	found := Check(course.Lab{}, files)
	require.Len(t, found, 1)
	require.Equal(t, "a.go:1:1: TooLong", found[0].String()[:17])

	nested := strings.Repeat("(", 200_000) + "1" + strings.Repeat(")", 200_000)
	deep := "package x\n\nimport \"os\"\n\nvar x = " + nested + "\n"
	found = Check(course.Lab{}, map[string][]byte{"a.go": []byte(deep)})
	require.Len(t, found, 1)
	require.Equal(t, "Syntax", found[0].Rule)
}
