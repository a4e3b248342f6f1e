package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyTheOutputOfPassingTestsIsHidden(t *testing.T) {
	const events = `not JSON
{"Action":"build-output","Output":"syntax error\n"}
{"Action":"output","Package":"a","Test":"TestGood","Output":"noise\n"}
{"Action":"output","Package":"a","Test":"TestBad","Output":"wrong\n"}
{"Action":"output","Package":"b","Test":"TestGood","Output":"never ends\n"}
{"Action":"pass","Package":"a","Test":"TestGood"}
{"Action":"fail","Package":"a","Test":"TestBad"}
{"Action":"output","Package":"a","Output":"FAIL\ta\n"}
{"Action":"fail","Package":"a"}
`
	var out strings.Builder
	require.Len(t, printResults(&out, strings.NewReader(events)), 2)
	require.Equal(t, "not JSON\nsyntax error\nwrong\nFAIL\ta\nnever ends\n", out.String())
}

func TestTheTwentySlowestAreListed(t *testing.T) {
	tests := []event{
		{Test: "TestSerial/a", Elapsed: 50},
		{Test: "TestSerial", Elapsed: 50},
		{Test: "TestParallel/a", Elapsed: 60},
		{Test: "TestParallel"},
	}
	for i := range 22 {
		tests = append(tests, event{Test: fmt.Sprint("Test", i), Elapsed: float64(i)})
	}
	var out strings.Builder
	printSlowest(&out, tests)
	require.Regexp(t, `:\n +60.0 s +TestParallel/a\n +50.0 s +TestSerial\n(.* Test\d+\n){17}.* Test4\n$`, out.String())
}

func TestTheCommandDecidesTheResult(t *testing.T) {
	file := filepath.Join(t.TempDir(), "times.tsv")
	require.Error(t, run([]string{file, "go", "nonsense"}, io.Discard))
	require.NoError(t, run([]string{file, "echo", `{"Action":"pass","Package":"a","Test":"TestA","Elapsed":1.5}`}, io.Discard))
	times, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "1.50\ta\tTestA\n", string(times))
}
