package sync_test

import (
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/sync"
	"distlabs/labrpc/sync/atomic"
)

// The packages for the students' files have all names of those of the Go version that compiles them, with the same
// methods.
//
// A missing name fails only our CI. If a newer Go adds one, the course still works, because submissions must not use
// anything that is newer than the version in go.mod.
func TestNamesOfTheStandardLibrary(t *testing.T) {
	missing := t.Logf
	if os.Getenv("DISTLABS_EDITORIAL") != "" {
		missing = t.Errorf
	}
	from := importer.ForCompiler(token.NewFileSet(), "source", nil)
	for _, path := range []string{"sync", "sync/atomic"} {
		standard, err := from.Import(path)
		require.NoError(t, err)
		ours := check(t, path, strings.TrimPrefix("./"+path, "./sync"), from)
		for _, name := range standard.Scope().Names() {
			want, got := standard.Scope().Lookup(name), ours.Scope().Lookup(name)
			if !want.Exported() {
				continue
			}
			if got == nil {
				missing("labrpc/%s lacks %s", path, name)
				continue
			}
			if _, isType := want.(*types.TypeName); !isType {
				require.Equal(t, signature(want.Type()), signature(got.Type()), "%s.%s", path, name)
				continue
			}
			methods := types.NewMethodSet(types.NewPointer(got.Type()))
			for m := range types.NewMethodSet(types.NewPointer(want.Type())).Methods() {
				if m.Obj().Exported() && methods.Lookup(nil, m.Obj().Name()) == nil {
					missing("labrpc/%s lacks %s.%s", path, name, m.Obj().Name())
				}
			}
		}
	}
}

// check returns the package of the course in a folder. It ignores the functions that are not in the standard library.
func check(t *testing.T, path, dir string, from types.Importer) *types.Package {
	names, err := filepath.Glob("." + dir + "/*.go")
	require.NoError(t, err)
	set, files := token.NewFileSet(), []*ast.File(nil)
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			file, err := parser.ParseFile(set, name, nil, 0)
			require.NoError(t, err)
			files = append(files, file)
		}
	}
	config := types.Config{Importer: onlyStandard{from}, IgnoreFuncBodies: true, Error: func(error) {}}
	p, _ := config.Check(path, set, files, nil)
	return p
}

type onlyStandard struct{ types.Importer }

func (o onlyStandard) Import(path string) (*types.Package, error) {
	if strings.HasPrefix(path, "distlabs/") {
		return nil, errors.New("not needed")
	}
	return o.Importer.Import(path)
}

// signature returns a type without the names of its parameters and type parameters.
func signature(t types.Type) string {
	s := t.(*types.Signature)
	short := func(p *types.Package) string { return p.Name() }
	return types.TypeString(types.NewTuple(unnamed(s.Params())...), short) +
		types.TypeString(types.NewTuple(unnamed(s.Results())...), short)
}

func unnamed(of *types.Tuple) (all []*types.Var) {
	for v := range of.Variables() {
		all = append(all, types.NewParam(token.NoPos, nil, "", v.Type()))
	}
	return all
}

// Programs use the packages in these ways.
func TestUses(t *testing.T) {
	var embedded struct {
		sync.RWMutex
		n atomic.Int64
	}
	embedded.Lock()
	embedded.n.Add(2)
	embedded.Unlock()
	var locker sync.Locker = embedded.RLocker()
	locker.Lock()
	require.EqualValues(t, 2, embedded.n.Load())
	locker.Unlock()

	var mu sync.Mutex
	ready, cond := false, sync.NewCond(&mu)
	var all sync.WaitGroup
	all.Go(func() {
		mu.Lock()
		defer mu.Unlock()
		for !ready {
			cond.Wait()
		}
	})
	mu.Lock()
	ready = true
	mu.Unlock()
	cond.Broadcast()
	all.Wait()

	var p atomic.Pointer[string]
	text := "x"
	require.True(t, p.CompareAndSwap(nil, &text))
	var n int32
	require.EqualValues(t, 3, atomic.AddInt32(&n, 3))
	var v atomic.Value
	v.Store(1)
	require.Equal(t, 1, v.Load())
	once := sync.OnceValue(func() int { return int(atomic.AddInt32(&n, 1)) })
	require.Equal(t, once(), once())
}
