// Command apichanges lists the changes of the framework's and the labs' exported names that could break a program.
//
//	apichanges OLD NEW
//
// Its arguments are two copies of the course. It reads them from source, so that neither has to be compiled.
package main

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "apichanges:", err)
		os.Exit(1)
	}
}

func run(folders []string) error {
	if len(folders) != 2 {
		return errors.New("usage: apichanges OLD NEW")
	}
	var modules [2]apidiff.Module
	for i, dir := range folders {
		config := &packages.Config{Dir: dir, Mode: packages.LoadTypes | packages.NeedDeps | packages.NeedImports}
		all, err := packages.Load(config, "./lab...")
		if err != nil {
			return err
		}
		if len(all) == 0 || packages.PrintErrors(all) > 0 {
			return fmt.Errorf("%s has no course that compiles", dir)
		}
		modules[i].Path = "distlabs"
		for _, p := range all {
			modules[i].Packages = append(modules[i].Packages, p.Types)
		}
	}
	return apidiff.ModuleChanges(&modules[0], &modules[1]).TextIncompatible(os.Stdout, false)
}
