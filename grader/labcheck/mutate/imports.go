package mutate

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os/exec"
	"path/filepath"
)

// packages holds type-checked packages by import path. It is a [types.Importer].
type packages map[string]*types.Package

// Import returns a package that has been checked.
func (all packages) Import(path string) (*types.Package, error) {
	for _, name := range []string{path, "vendor/" + path} { // the standard library has copies of some modules
		if p := all[name]; p != nil {
			return p, nil
		}
	}
	return nil, errors.New("go list did not report this package")
}

// A listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath string
	Dir        string
	GoFiles    []string
}

// loadImports returns the types of some packages and their dependencies. It reads their source, because the format of
// compiled packages depends on the version of Go.
func loadImports(ctx context.Context, set *token.FileSet, root string, imports []string) (packages, error) {
	all := packages{"unsafe": types.Unsafe}
	if len(imports) == 0 {
		return all, nil
	}
	args := append([]string{"list", "-deps", "-json=ImportPath,Dir,GoFiles"}, imports...) // dependencies come first
	list := exec.CommandContext(ctx, "go", args...)
	list.Dir = root
	list.Env = append(list.Environ(), "CGO_ENABLED=0")
	out, err := list.Output()
	if failed, ok := errors.AsType[*exec.ExitError](err); ok {
		return nil, fmt.Errorf("go list: %s", bytes.TrimSpace(failed.Stderr))
	} else if err != nil {
		return nil, err
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var listed listedPackage
		if err := decoder.Decode(&listed); err != nil {
			return nil, fmt.Errorf("read the output of go list: %w", err)
		}
		if all[listed.ImportPath] != nil {
			continue
		}
		if all[listed.ImportPath], err = all.check(set, listed); err != nil {
			return nil, fmt.Errorf("read package %s: %w", listed.ImportPath, err)
		}
	}
	return all, nil
}

// check type-checks the declarations of a package whose dependencies have been checked.
func (all packages) check(set *token.FileSet, listed listedPackage) (*types.Package, error) {
	var files []*ast.File
	for _, name := range listed.GoFiles {
		file, err := parser.ParseFile(set, filepath.Join(listed.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	config := types.Config{Importer: all, IgnoreFuncBodies: true}
	return config.Check(listed.ImportPath, set, files, nil)
}
