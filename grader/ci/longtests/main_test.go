package main

import (
	"os"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"
)

const course = `
-- a/a_test.go --
package a

import (
	"testing"

	"distlabs/helpertest"
	"github.com/rogpeppe/go-internal/testscript"
)

var rounds = func() bool { return testing.Short() }

func (f fixture) open() { helpertest.Browser() }

func TestQuick(t *testing.T)      { helpertest.Folder() }
func TestSkips(t *testing.T)      { _ = testing.Short() }
func TestByVariable(t *testing.T) { rounds() }
func TestByMethod(t *testing.T)   { fixture{}.open() }
func TestCostlyOne(t *testing.T)  { _ = testing.Short() }
func TestScripts(t *testing.T)    { testscript.Run(t) }
func TestStories(t *testing.T)    { testscript.Run(t) }
-- a/tagged_test.go --
//go:build !maketest

package a

func TestLeftOut(t *testing.T) {}
-- a/testdata/scripts/quick.txtar --
grader grade
-- a/testdata/scripts/slow.txtar --
[short] skip
-- b/b_test.go --
package b

func TestAlsoQuick(t *testing.T) {}
-- helpertest/helper.go --
package helpertest

import "testing"

func Folder()  {}
func Browser() { skip() }
func skip()    { _ = testing.Short() }
`

func TestOnlyWhatMakeTestLeavesOutIsSelected(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, txtar.Write(txtar.Parse([]byte(course)), "."))
	got, err := longTests([]string{"distlabs/a", "distlabs/b"})
	require.NoError(t, err)
	require.Equal(t, "-run '^(TestByMethod|TestByVariable|TestLeftOut|TestSkips|TestStories)$|^TestScripts$/^(slow)$' distlabs/a", got)

	require.NoError(t, os.WriteFile("b/b_test.go", []byte("no Go"), 0o644))
	_, err = longTests([]string{"distlabs/b"})
	require.Error(t, err)
}
