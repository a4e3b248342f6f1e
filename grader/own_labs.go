package main

import (
	"fmt"
	"os"
	"path"
	"runtime"
	"slices"

	"distlabs/grader/marks"
)

// addLab adds an instructor's lab to the table. Call it from func init in a new file that is named after the lab, such
// as lab6-twophase.go. Updates never touch that file. See docs/maintainers/adding-a-lab.md.
//
//lint:ignore U1000 only an instructor's own files call it
func addLab(lab marks.Lab) {
	_, file, _, _ := runtime.Caller(1)
	var err error
	if labs, err = withLab(labs, lab, path.Base(file)); err != nil {
		fmt.Fprintln(os.Stderr, "grader:", err)
		os.Exit(1)
	}
}

// withLab returns the table with a lab that the named file declares. The table stays sorted by the labs' numbers.
func withLab(table []marks.Lab, lab marks.Lab, file string) ([]marks.Lab, error) {
	_, missing := marks.FindLab(table, lab.Dir)
	switch {
	case !marks.IsTableFile(lab.Dir + ".go"):
		return nil, fmt.Errorf("grader/%s: Dir must be a folder name such as lab6-twophase, got %q", file, lab.Dir)
	case missing == nil:
		return nil, fmt.Errorf("grader/%s adds %s, but that lab already exists: remove one of the two entries", file, lab.Dir)
	case file != lab.Dir+".go": // commands that read the table from a commit would miss the lab
		return nil, fmt.Errorf("grader/%s adds %s, so rename the file to grader/%[2]s.go", file, lab.Dir)
	}
	table = append(slices.Clip(table), lab)
	slices.SortStableFunc(table, func(a, b marks.Lab) int { return numberOf(a) - numberOf(b) })
	return table, nil
}

func numberOf(lab marks.Lab) (n int) {
	fmt.Sscanf(lab.Dir, "lab%d", &n) // every lab's name begins like this
	return n
}
