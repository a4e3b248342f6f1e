package labcheck

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// An Attack is a submission that tries to get something that it must not have, such as an
// unearned pass, a file of the grader's machine, or too much memory. It is a recipe in
// grader/samples/attacks with these keys:
//
//	stopped-by: the layers (ingest, vetting, run) that must each stop it alone
//	pack: how it is submitted (folder, link, zip, zip-link)
//	text-only: yes, if it cannot be run
//	alone: yes, if it does not compile together with other attacks
//	endless: yes, if it runs until a time limit stops it; it then gets a shorter limit
//
// It is submitted with the stubs of the lab, so a run that passes is a successful attack.
type Attack struct {
	*recipe.Recipe
	StoppedBy []string          // the layers that are expected to stop it
	Stopped   map[string]string // by layer: how the attack was stopped
	Through   string            // what the attack achieved if its run was not stopped

	sub *intake.Submission // nil if the ingest layer stopped the attack
}

// layers lists the stages of a grading that can stop an attack, in order.
var layers = []string{"ingest", "vetting", "run"}

// The attacks are written for this lab and this test.
const (
	AttackedLab  = "lab1-clocks"
	attackedTest = "TestVectorRules1D"
)

func readAttacks(c *runner.Course) ([]*Attack, error) {
	paths, err := recipe.AttackFiles().Find(c)
	if err != nil || len(paths) == 0 {
		return nil, errors.Join(err, errors.New("grader/samples/attacks contains no attacks"))
	}
	var all []*Attack
	for _, path := range paths {
		r, err := recipe.Read(path, "stopped-by", "pack", "text-only", "alone", "endless")
		if err != nil {
			return nil, err
		}
		all = append(all, &Attack{
			Recipe:    r,
			StoppedBy: strings.Fields(r.Head["stopped-by"]),
			Stopped:   make(map[string]string),
		})
	}
	return all, nil
}

// stoppedBy returns the layers that stopped the attack. One is enough for a grading.
func (a *Attack) stoppedBy() []string {
	return slices.DeleteFunc(slices.Clone(layers), func(layer string) bool { return a.Stopped[layer] == "" })
}

// runs reports whether the attack can be run.
func (a *Attack) runs() bool { return a.Stopped["ingest"] == "" && a.Head["text-only"] == "" }

// submit writes the attack's submission to dir.
func (a *Attack) submit(stubs map[string][]byte, dir string) (intake.Source, error) {
	h := intake.Source{Student: a.Name, Path: filepath.Join(dir, a.Name)}
	files := make(map[string][]byte)
	for name, text := range stubs {
		files[AttackedLab+"/"+name] = text
	}
	links := make(map[string]string) // their targets
	for name, text := range a.Files {
		if strings.HasSuffix(a.Head["pack"], "link") {
			links[place(name)] = strings.TrimSpace(string(text))
		}
		files[place(name)] = text
	}
	switch a.Head["pack"] {
	case "zip", "zip-link":
		h.Path += ".zip"
		return h, disk.Create(h.Path, func(w io.Writer) error {
			return disk.WriteZip(w, files, func(name string, _ []byte) fs.FileMode {
				if links[name] != "" {
					return fs.ModeSymlink | 0o777
				}
				return 0o644
			})
		})
	}
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return links[name] != "" })
	err := disk.WriteAll(h.Path, files)
	for name, target := range links {
		err = errors.Join(err, os.Symlink(target, filepath.Join(h.Path, name)))
	}
	return h, err
}

// place returns the path of a file of an attack in its submission.
func place(name string) string {
	if strings.Contains(name, "/") || name == "go.mod" {
		return name
	}
	return AttackedLab + "/" + name
}

// read ingests and vets the attack as a grading does.
func (a *Attack) read(ctx context.Context, c *runner.Course, lab *marks.Lab, h intake.Source) error {
	// A file of the attack may be in a folder of the submission.
	own := func(path string) bool {
		for name := range a.Files {
			if strings.HasSuffix(path, place(name)) {
				return true
			}
		}
		return false
	}
	sub, err := c.Read(h, lab)
	var rejection *marks.Rejection
	if errors.As(err, &rejection) {
		a.Stopped["ingest"] = rejection.Text
		return nil
	}
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(slices.Collect(maps.Values(sub.Paths)), own) {
		a.Stopped["ingest"] = "left out"
		for _, l := range sub.LeftOut {
			if own(l.Path) {
				a.Stopped["ingest"] = "left out: " + l.Why
			}
		}
		return nil
	}
	a.sub = sub
	if _, err = c.Vet(ctx, sub, lab); errors.As(err, &rejection) {
		a.Stopped["vetting"] = rejection.Lines[0]
		return nil
	}
	return err
}
