package lint

import (
	"go/importer"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/support/testcache"
)

const undecided = `%[1]s.%[2]s is new. Decide whether a student's code may use it,
and add %[2]q to one table in labrpc/lint/allowed.go:
  - to harnessOnly[%[1]q] if it changes or shows how a run is made (pauses, faults, the trace, other nodes),
    or returns a value that can;
  - to allowed[%[1]q] if it is harmless. If it is a type, its methods and fields then need a decision too.
Until then, the grader refuses submissions that use it. If no other package needs the name, do not export it.`

// Each exported name of the packages that submissions share with the harness is either allowed or for the harness only.
func TestEachExportedNameIsDecided(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	exported := make(map[string][]string)
	for _, path := range common {
		if !strings.HasPrefix(path, "distlabs/") {
			continue
		}
		scope := imported(t, path).Scope()
		exported[path] = slices.DeleteFunc(scope.Names(), func(name string) bool { return !token.IsExported(name) })
		for _, name := range exported[path] {
			if object, ok := scope.Lookup(name).(*types.TypeName); ok && slices.Contains(allowed[path], name) {
				exported[path+"."+name] = members(object.Type())
			}
		}
	}
	for owner, names := range exported {
		for _, name := range names {
			may, mayNot := slices.Contains(allowed[owner], name), slices.Contains(harnessOnly[owner], name)
			if !may && !mayNot {
				t.Errorf(undecided, owner, name)
			}
			assert.False(t, may && mayNot, "%s.%s is in both tables of allowed.go; remove it from one", owner, name)
		}
	}
	for _, table := range []map[string][]string{allowed, harnessOnly} {
		for owner, names := range table {
			for _, name := range names {
				assert.Contains(t, exported[owner], name,
					"%s.%s does not exist, or its type is not allowed; remove it from allowed.go", owner, name)
			}
		}
	}
}

// A program can also reach a method through an interface, so lint needs the signature of each forbidden one.
func TestHarnessMethodsHaveSignatures(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	for owner, names := range harnessOnly {
		path, typeName, isType := strings.Cut(owner, ".")
		if !isType {
			continue
		}
		pkg := imported(t, path)
		for _, name := range names {
			member, _, _ := types.LookupFieldOrMethod(pkg.Scope().Lookup(typeName).Type(), true, pkg, name)
			if _, isMethod := member.(*types.Func); !isMethod {
				continue
			}
			listed, err := types.Eval(token.NewFileSet(), pkg, token.NoPos, harnessSignatures[name])
			if err != nil || !types.Identical(listed.Type, member.Type()) {
				t.Errorf("add %q: %q to harnessSignatures in labrpc/lint/allowed.go",
					name, types.TypeString(member.Type(), types.RelativeTo(pkg)))
			}
		}
	}
}

// sources type-checks packages from their source, because the format of compiled packages depends on the Go version.
var sources = importer.ForCompiler(token.NewFileSet(), "source", nil)

// imported returns the types of a package.
func imported(t *testing.T, path string) *types.Package {
	testcache.Packages(t, path)
	pkg, err := sources.Import(path)
	require.NoError(t, err)
	return pkg
}

// members returns the exported methods and fields of a type.
func members(t types.Type) (names []string) {
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			names = append(names, field.Name())
		}
	}
	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		names = append(names, method.Obj().Name())
	}
	return slices.DeleteFunc(names, func(name string) bool { return !token.IsExported(name) })
}
