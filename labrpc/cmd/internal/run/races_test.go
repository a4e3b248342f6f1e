package run

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

func TestOnlyRacesInTheProgramCostPoints(t *testing.T) {
	here, err := os.Getwd()
	require.NoError(t, err)
	l := lab.Lab{Name: "lab1-fake", Root: filepath.Join(here, "..", "..", "..", "..")} // its handouts state the cost
	l.Dir = filepath.Join(l.Root, l.Name)
	inTest := strings.NewReplacer("fake.go", "own_test.go").Replace
	inProgram := report(yourWrite, yourRead)
	for _, c := range []struct {
		name, output string
		file, cost   string // the file of the first access, and a pattern
	}{
		{name: "program", output: inProgram, file: "fake.go", cost: "%"},
		{name: "test", output: inTest(inProgram), file: "own_test.go", cost: "no points"},
		{name: "one in each", output: inTest(inProgram) + inProgram, file: "fake.go", cost: "%"},
		{name: "between them", output: report(yourWrite, inTest(yourRead)), file: "fake.go", cost: "^$"},
		{name: "harness", output: report(harnessWrite, harnessRead), file: "end.go", cost: "^$"},
	} {
		t.Run(c.name, func(t *testing.T) {
			printed := strings.ReplaceAll(c.output, " /course/", " "+filepath.ToSlash(l.Root)+"/")
			o := &Outcome{Errors: printed}
			first := racesIn(l, &o.Record)[0]
			require.Equal(t, c.file, filepath.Base(first.At[0].File))
			require.Equal(t, c.name != "harness", first.Yours)
			require.Regexp(t, c.cost, CostOfRaces(l, []*Outcome{o}))
		})
	}
}

var fakeLab = lab.Lab{Name: "lab1-fake", Root: filepath.FromSlash("/course"), Dir: filepath.FromSlash("/course/lab1-fake")}

func report(parts ...string) string {
	return "==================\nWARNING: DATA RACE\n" + strings.Join(parts, "\n\n") + "\n==================\n"
}

const (
	yourWrite = `Write at 0x00c000014000 by goroutine 8:
  course/lab1-fake.(*Table).Put()
      /course/lab1-fake/fake.go:14 +0x44`

	yourRead = `Previous read at 0x00c000014000 by goroutine 7:
  sort.Ints()
      /usr/go/src/sort/sort.go:1 +0x4
  course/lab1-fake.(*Table).Sorted()
      /course/lab1-fake/fake.go:20 +0x44`

	harnessRead = `Previous read at 0x00c000014000 by goroutine 6:
  distlabs/labrpc.(*Network).run()
      /course/labrpc/dispatch.go:67 +0x44
  course/lab1-fake.(*Table).Ask()
      /course/lab1-fake/fake.go:30 +0x44`

	harnessWrite = `Atomic write at 0x00c000014000 by goroutine 5:
  distlabs/labrpc.(*Network).end()
      /course/labrpc/end.go:3 +0x44`

	callRead = `Previous read at 0x00c000014000 by goroutine 6:
  distlabs/labgob/wire.Marshal()
      /course/labgob/wire/wire.go:51 +0x44
  distlabs/labrpc.(*ClientEnd).Call()
      /course/labrpc/call.go:46 +0x44
  course/lab1-fake.(*Table).Ask()
      /course/lab1-fake/fake.go:30 +0x44`

	made = `Goroutine 8 (running) created at:
  course/lab1-fake.New()
      /course/lab1-fake/fake.go:8 +0x44`
)

func TestRacesAreTheStudentsOnlyIfTheirCodeTouchesTheVariable(t *testing.T) {
	const (
		put    = "lab1-fake/fake.go:14 writes it in (*Table).Put"
		sorted = "lab1-fake/fake.go:20 reads it in (*Table).Sorted"
		ask    = "lab1-fake/fake.go:30 reads it in (*Table).Ask"
		end    = "labrpc/end.go:3 writes it in (*Network).end"

		looksUp = "a map lookup such as m[k] reads it"
		lookup  = `Previous read at 0x00c000014000 by goroutine 7:
  runtime.mapaccess2_fast64()
      /go/src/internal/runtime/maps/runtime_fast64.go:22 +0x0
  runtime.mapaccess1_fast64()
      /go/src/internal/runtime/maps/runtime_fast64.go:17 +0x17`
	)
	in := func(folder, text string) string { return strings.ReplaceAll(text, "lab1-fake", folder) }
	for _, c := range []struct {
		name, output string
		yours        bool
		lines        [][]string
	}{{
		name:   "none",
		output: "PASS\n",
	}, {
		name:   "both in the student's files, one through a library",
		output: report(yourWrite, yourRead, made),
		yours:  true,
		lines:  [][]string{{put, sorted}},
	}, {
		name:   "one in the harness, for a caller",
		output: report(yourWrite, harnessRead, made),
		yours:  true,
		lines:  [][]string{{put, ask}},
	}, {
		name:   "one in a Call that sends the variable",
		output: report(yourWrite, callRead, made),
		yours:  true,
		lines:  [][]string{{put, ask, result.CallReadsLater}},
	}, {
		name:   "both in the harness",
		output: report(harnessWrite, harnessRead, made),
		lines:  [][]string{{end, ask}},
	}, {
		name:   "the same race twice",
		output: report(yourWrite, yourRead) + report(yourWrite, yourRead),
		yours:  true,
		lines:  [][]string{{put, sorted}},
	}, {
		name:   "one race in the harness, and one in the student's files",
		output: report(harnessWrite, harnessRead) + report(yourWrite, yourRead),
		yours:  true,
		lines:  [][]string{{put, sorted}},
	}, {
		name:   "in a lab that this one builds on",
		output: report(in("lab0-below", yourWrite), harnessRead),
		yours:  true,
		lines:  [][]string{{in("lab0-below", put), ask}},
	}, {
		name:   "in a package of the course",
		output: report(in("lab0-below/belowtest", yourWrite), harnessWrite),
		lines:  [][]string{{in("lab0-below/belowtest", put), end}},
	}, {
		name:   "in a new folder",
		output: report(in("mine", yourWrite), in("mine/table", yourRead)),
		yours:  true,
		lines:  [][]string{{in("mine", put), in("mine/table", sorted)}},
	}, {
		name:   "a lookup without a line",
		output: report(yourWrite, lookup),
		yours:  true,
		lines:  [][]string{{put, looksUp, new(stack.Lookup).Explain(nil)}},
	}, {
		name:   "a lookup, and then a report with its line",
		output: report(yourWrite, lookup) + report(yourWrite, yourRead),
		yours:  true,
		lines:  [][]string{{put, sorted}},
	}, {
		name:   "incomplete",
		output: "WARNING: DATA RACE\n" + yourWrite,
	}} {
		t.Run(c.name, func(t *testing.T) {
			var lines [][]string
			for _, r := range (&testprocess.Record{Errors: c.output}).Races(fakeLab.Owners()) {
				lines = append(lines, r.Lines(fakeLab.Position))
				require.Equal(t, c.yours, r.Yours)
				require.Equal(t, !c.yours, strings.Contains(r.Text(), "staff"))
			}
			require.Empty(t, cmp.Diff(c.lines, lines))
		})
	}
}

func TestRacesWithoutAnyOwner(t *testing.T) {
	races := (&testprocess.Record{Errors: report(yourWrite, yourRead)}).Races(testprocess.Code{})
	require.Len(t, races, 1)
	require.False(t, races[0].Yours)
}

func TestARaceOnAValueReceiverNamesTheMethod(t *testing.T) {
	l := lab.Lab{Name: "lab1-fake", Root: t.TempDir()}
	l.Dir = filepath.Join(l.Root, l.Name)
	const code = "package fake\n\ntype Table struct{}\n\nfunc (t Table) Size() {}\n"
	require.NoError(t, os.Mkdir(l.Dir, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(l.Dir, "fake.go"), []byte(code), 0o666))
	const copied = `Previous read at 0x00c000014000 by goroutine 7:
  course/lab1-fake.(*Table).Size()
      <autogenerated>:1 +0x44`

	races := (&testprocess.Record{Errors: report(harnessWrite, copied)}).Races(l.Owners())
	require.Len(t, races, 1)
	require.True(t, races[0].Yours)
	require.Equal(t, "lab1-fake/fake.go:5", l.Position(races[0].At[1]))
}

func TestPanicsAreLocated(t *testing.T) {
	const (
		first = "goroutine 9 gp=0x1 m=2 [running, synctest bubble 1]:\n" +
			"panic({0x1?, 0x2?})\n\t/usr/go/src/runtime/panic.go:860 +0x13a\n"
		boom = "panic: boom\n\n" + first
		run  = "course/lab1-fake.Run()\n\t/course/lab1-fake/fake.go:30 +0x1\n"
	)
	for _, c := range []struct {
		name, output string
		want         []string
	}{{
		name:   "none",
		output: "--- FAIL: TestX (0.00s)\n    x_test.go:3: panic: not at the beginning of a line\n",
	}, {
		name: "in the student's files",
		output: "panic: boom [recovered, repanicked]\n\n" + first +
			"course/lab1-fake.(*Table).Put(0x3)\n\t/course/lab1-fake/fake.go:14 +0x1\n" + run +
			"\ngoroutine 1 [chan receive]:\ncourse/lab1-fake.Other()\n\t/course/lab1-fake/fake.go:99 +0x1\n",
		want: []string{
			"Panic: boom",
			"at lab1-fake/fake.go:14, in (*Table).Put",
			"    called from lab1-fake/fake.go:30, in Run",
		},
	}, {
		name: "in a step of the course",
		output: boom + "course/lab1-fake/faketest.Crash(0x3)\n\t/course/lab1-fake/faketest/steps.go:14 +0x1\n" +
			"course/lab1-fake_test.TestOwn1A.func1()\n\t/course/lab1-fake/own_test.go:30 +0x1\n",
		want: []string{
			"Panic: boom",
			"at lab1-fake/faketest/steps.go:14, in Crash",
			"    called from lab1-fake/own_test.go:30, in TestOwn1A.func1",
		},
	}, {
		name:   "in a lab that this one builds on",
		output: boom + "course/lab0-below.(*Log).Add(0x3)\n\t/course/lab0-below/log.go:14 +0x1\n" + run,
		want: []string{
			"Panic: boom",
			"at lab0-below/log.go:14, in (*Log).Add",
			"    called from lab1-fake/fake.go:30, in Run",
		},
	}, {
		name:   "in a new folder",
		output: boom + "course/mine.(*Log).Add(0x3)\n\t/course/mine/log.go:14 +0x1\n",
		want:   []string{"Panic: boom", "at mine/log.go:14, in (*Log).Add"},
	}, {
		name:   "in a test",
		output: boom + "course/lab1-fake_test.TestX(0x3)\n\t/course/lab1-fake/fake_test.go:14 +0x1\n",
		want:   []string{"Panic: boom", "at lab1-fake/fake_test.go:14, in TestX"},
	}, {
		name:   "fatal error",
		output: "fatal error: all goroutines are asleep - deadlock!\n\n" + first,
		want:   []string{"Panic: fatal error: all goroutines are asleep - deadlock!"},
	}, {
		name: "timeout",
		output: "panic: test timed out after 2s\n\trunning tests:\n\t\tTestX (2s)\n\n" + first +
			"\ngoroutine 7 [chan receive]:\ncourse/lab1-fake.Wait()\n\t/course/lab1-fake/fake.go:29 +0x1\n",
		want: []string{
			"Timeout: the test did not finish within 2s of real time and was stopped",
			"One of your goroutines was at lab1-fake/fake.go:29, in Wait",
		},
	}} {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			if d := testprocess.DeathIn(c.output, fakeLab.Owners()); d != nil {
				got = d.Lines(fakeLab.Place)
				if d.Rule == stack.Panic {
					require.Equal(t, stack.Explain("panic: boom").Why, got[len(got)-1])
					got = got[:len(got)-1]
				}
			}
			require.Empty(t, cmp.Diff(c.want, got))
		})
	}
}
