package recipe

import (
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// WriteClass writes the sample class of a lab to dir: one folder or .zip for each recipe in
// grader/samples/class/LAB. If most is positive, it writes at most that many. It returns the
// number of submissions. The recipes may use these keys:
//
//	base: reference, stub or none
//	without: files and folders of the base that are not submitted; a * stands for any text in a name
//	mutant: a mutant of the lab, which is applied first
//	pack: folder or zip
func WriteClass(c *runner.Course, lab *marks.Lab, dir string, most int) (int, error) {
	paths, err := ClassFiles(lab).Find(c)
	if err != nil {
		return 0, err
	}
	if len(paths) == 0 {
		return 0, fmt.Errorf("%s has no generated class in grader/samples/class", lab.Dir)
	}
	if most > 0 {
		paths = paths[:min(most, len(paths))]
	}
	for _, path := range paths {
		r, files, err := Submission(c, lab, path)
		if r == nil {
			return 0, err
		}
		if err == nil {
			err = pack(files, filepath.Join(dir, r.Name), r.Head["pack"])
		}
		if err != nil {
			return 0, fmt.Errorf("generated class: %s: %w", r.Name, err)
		}
	}
	return len(paths), nil
}

// FillClass adds more submissions to the class in dir: first the lab's mutants, then copies of the
// reference. The copies differ in a comment, so that the grader must run each of them.
func FillClass(c *runner.Course, lab *marks.Lab, dir string, more int) error {
	mutants, err := Mutants(c, lab)
	if err != nil {
		return err
	}
	reference, err := c.Reference(lab)
	if err != nil {
		return err
	}
	for i := range more {
		name := fmt.Sprintf("reference-%d", i-len(mutants)+1)
		files := maps.Clone(reference)
		if i < len(mutants) {
			name = mutants[i].Name
			files, err = mutants[i].Apply(reference)
		} else {
			files["doc.go"] = fmt.Appendf(nil, "package %s // by %s\n", lab.Package, name)
		}
		if err == nil {
			err = disk.ReplaceAll(filepath.Join(dir, name), files)
		}
		if err != nil {
			return fmt.Errorf("generated class: %s: %w", name, err)
		}
	}
	return nil
}

// Submission reads the recipe of a submission, and returns it with the submission's files. The recipe is
// nil if it cannot be read.
func Submission(c *runner.Course, lab *marks.Lab, path string) (*Recipe, map[string][]byte, error) {
	r, err := Read(path, "base", "without", "mutant", "pack")
	if err != nil {
		return nil, nil, err
	}
	files, err := r.submission(c, lab)
	return r, files, err
}

func (r *Recipe) submission(c *runner.Course, lab *marks.Lab) (files map[string][]byte, err error) {
	switch base := r.Head["base"]; base {
	case "reference":
		files, err = c.Reference(lab)
	case "stub":
		files, err = c.Stubs(lab)
	case "none":
		files = make(map[string][]byte)
	default:
		err = fmt.Errorf("base must be reference, stub or none, got %q", base)
	}
	if name := r.Head["mutant"]; name != "" && err == nil {
		var m Mutant
		if m, err = ReadMutant(MutantFiles(lab).Path(c, name), lab); err == nil {
			files, err = m.Apply(files)
		}
	}
	if err != nil {
		return nil, err
	}
	for without := range strings.FieldsSeq(r.Head["without"]) {
		maps.DeleteFunc(files, func(name string, _ []byte) bool {
			matches, _ := path.Match(without, name) // an invalid pattern matches nothing
			return matches || strings.HasPrefix(name, without+"/")
		})
	}
	return r.Apply(files)
}

// pack replaces the contents of dir with the files, or writes them to dir.zip if how is "zip".
func pack(files map[string][]byte, dir, how string) error {
	switch how {
	case "", "folder":
		return disk.ReplaceAll(dir, files)
	case "zip":
		return disk.Create(dir+".zip", func(w io.Writer) error { return disk.WriteZip(w, files, nil) })
	}
	return fmt.Errorf("pack must be folder or zip, got %q", how)
}
