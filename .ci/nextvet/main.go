// Command nextvet is a tool for go vet -vettool. It has the checks of our version of golang.org/x/tools, where checks
// appear before they are part of a Go release. It adds our own check for comparisons of times.
package main

import (
	"golang.org/x/tools/go/analysis/suite/vet"
	"golang.org/x/tools/go/analysis/unitchecker"
)

func main() { unitchecker.Main(append(vet.Suite, timeEquality)...) }
