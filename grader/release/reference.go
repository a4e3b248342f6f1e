package release

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"distlabs/grader/internal/disk"
)

// testReference runs the tests of each lab on the reference solution, with the students' command. The solution and
// the files of its runs stay outside the release, so that an interrupted check cannot leak them.
func (r *Release) testReference(ctx context.Context, dir string) (err error) {
	program, err := buildLab(ctx, dir)
	if err != nil {
		return err
	}
	root, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if root, err = filepath.EvalSymlinks(root); err != nil { // the go command compares an overlay with the real paths
		return err
	}
	work, err := os.MkdirTemp("", "reference-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()
	overlay, err := r.writeOverlay(root, work)
	if err != nil {
		return err
	}
	for _, lab := range r.labs {
		if publicParts(r.Files, lab) == nil {
			continue
		}
		// Without -part, the command runs all tests of the folder, as it does for a student.
		limit := "-limit=" + maxReal.String()
		args := []string{"test", lab.Dir, "-race=false", "-course", root, "-overlay", overlay, limit}
		cmd := exec.CommandContext(ctx, program, args...)
		cmd.Dir = work
		cmd.Env = goEnv()
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("lab test %s with the reference solution: %w\n%s", lab.Dir, err, out)
		}
	}
	return nil
}

// writeOverlay writes the reference solutions into the folder work, with an overlay that puts them in place of the
// stubs of the release at root. It returns the path of the overlay.
func (r *Release) writeOverlay(root, work string) (string, error) {
	files := make(Tree)
	replace := make(map[string]string)
	for _, lab := range r.labs {
		for name, text := range r.course.solutionOf(lab) {
			place := filepath.Join(root, filepath.FromSlash(name))
			if text == nil {
				replace[place] = ""
				continue
			}
			flat := strings.ReplaceAll(name, "/", "--") // work must not look like a course
			files[flat] = text
			replace[place] = filepath.Join(work, flat)
		}
	}
	if err := disk.WriteAll(work, files); err != nil {
		return "", err
	}
	overlay := filepath.Join(work, "overlay.json")
	return overlay, disk.WriteJSON(overlay, map[string]any{"Replace": replace})
}
