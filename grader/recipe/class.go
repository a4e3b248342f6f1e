package recipe

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"strings"

	"distlabs/grader/disk"
	"distlabs/grader/marks"
	"distlabs/grader/trial"
)

// WriteClass writes the generated class of a lab to a folder: a folder or .zip for each recipe
// in grader/samples/class/LAB, but at most this number of them, unless it is 0. It returns the
// number of submissions. The recipes have these lines:
//
//	base: reference, stub or none
//	without: files and folders of the base that are not submitted
//	mutant: a mutant of the lab, which is applied first
//	pack: folder or zip
func WriteClass(c *trial.Course, lab *marks.Lab, dir string, most int) (int, error) {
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

// FillClass adds submissions to the folder of a class: one for each mutant of the lab, then
// the reference with different comments, so that each submission must be run.
func FillClass(c *trial.Course, lab *marks.Lab, dir string, more int) error {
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

// Submission reads the recipe of a submission, and returns the files that it makes. The recipe is nil
// if it cannot be read.
func Submission(c *trial.Course, lab *marks.Lab, path string) (*Recipe, map[string][]byte, error) {
	r, err := Read(path, "base", "without", "mutant", "pack")
	if err != nil {
		return nil, nil, err
	}
	files, err := r.submission(c, lab)
	return r, files, err
}

func (r *Recipe) submission(c *trial.Course, lab *marks.Lab) (files map[string][]byte, err error) {
	switch base := r.Head["base"]; base {
	case "reference":
		files, err = c.Reference(lab)
	case "stub":
		files, err = c.Stubs(lab)
	case "none":
		files = make(map[string][]byte)
	default:
		err = fmt.Errorf("base is %q, not reference, stub or none", base)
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
			return name == without || strings.HasPrefix(name, without+"/")
		})
	}
	return r.Apply(files)
}

// pack replaces the folder dir by one with the files, or writes them to dir.zip if how is
// "zip".
func pack(files map[string][]byte, dir, how string) error {
	switch how {
	case "", "folder":
		return disk.ReplaceAll(dir, files)
	case "zip":
		return disk.Create(dir+".zip", func(w io.Writer) error { return disk.WriteZip(w, files, nil) })
	}
	return fmt.Errorf("pack is %q, not folder or zip", how)
}
