package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/tool/testrun"
)

func TestOnlyRacesInTheProgramCostPoints(t *testing.T) {
	here, err := os.Getwd()
	require.NoError(t, err)
	l := lab{name: "lab1-fake", root: filepath.Join(here, "..", "..", "..")} // its handouts state the cost
	l.dir = filepath.Join(l.root, l.name)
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
			printed := strings.ReplaceAll(c.output, " /course/", " "+filepath.ToSlash(l.root)+"/")
			o := &outcome{Record: testrun.Record{Errors: printed}}
			first := l.racesIn(&o.Record)[0]
			require.Equal(t, c.file, filepath.Base(first.At[0].File))
			require.Equal(t, c.name != "harness", first.Yours)
			require.Regexp(t, c.cost, l.costOfRaces([]*outcome{o}))
		})
	}
}
