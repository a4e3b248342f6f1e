package cli

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/term"
)

// A similarCommand prepares submissions for a plagiarism checker. The checker
// needs the stubs, too, because all submissions contain parts of them.
type similarCommand struct {
	Lab    string   `required:"" placeholder:"LAB" help:"${lab}"`
	Tool   string   `required:"" enum:"jplag,moss" placeholder:"TOOL" help:"The checker: jplag or moss."`
	Out    string   `short:"o" default:"out/similar" placeholder:"DIR" help:"A new folder for the files."`
	Report string   `short:"r" placeholder:"DIR" help:"The report to take commits from (default: all of the lab's reports in out)."`
	Path   []string `arg:"" help:"${submissions}"`
}

func (*similarCommand) Help() string {
	return "Writes a submissions/NAME folder for each student and for the reference solution, plus a base folder " +
		"containing the stubs. It then prints the command that runs the checker. JPlag runs on your machine; MOSS " +
		"sends the files to Stanford."
}

// similarTools maps each checker to its command, which runs in the output folder. MOSS does not support Go, and
// reads it as C. Without -m, it would ignore code that more than ten submissions share, such as copies of our solution.
// Without -n, it would show only the 250 closest pairs, and 23 such copies make more than that.
var similarTools = map[string]string{
	"jplag": "java -jar jplag.jar -l go -bc base submissions",
	"moss":  "moss -l c -m 1000000 -n 1000000 -d $(find base -name '*.go' | sed 's/^/-b /') submissions/*/*.go",
}

// Run writes the folders and prints the command.
func (s *similarCommand) Run(ctx context.Context, course *runner.Course) error {
	lab, err := marks.FindLab(course.Labs, s.Lab)
	if err != nil {
		return err
	}
	ours := grading.SolutionOf(course, lab)
	paths := slices.DeleteFunc(slices.Clone(s.Path), func(path string) bool { // our solution is always compared
		abs, err := filepath.Abs(path)
		return err == nil && disk.IsBelow(ours.Path, abs)
	})
	sources, leftOut, err := intake.DiscoverClasses(paths, lab.Dirs())
	if err != nil {
		return err
	}
	if err := awaitChanges(ctx, append(term.Folders(), s.Report)...); err != nil {
		return err
	}
	versions, err := s.gradedVersions(course, lab, sources)
	if err != nil {
		return err
	}
	n, more, err := writeSimilar(course, lab, append(versions, []intake.Source{ours}), s.Out)
	if err != nil {
		return err
	}
	for _, line := range slices.Concat(leftOut, more) {
		fmt.Println("left out:", format.Plain(line))
	}
	if n < 2 {
		return fmt.Errorf("there is nothing to compare: no submission has %s files that differ from the stubs",
			lab.Dir)
	}
	fmt.Printf("%d submissions for %s and our solution are in %s; to compare them:\n", n-1, lab.Dir, s.Out)
	fmt.Printf("    cd %s && %s\n", format.Quote(s.Out), similarTools[s.Tool])
	return nil
}

// gradedVersions returns, for each submission, the versions that the lab's reports graded, or else the submission
// itself. Each part may have been graded at a different commit, and the checkout may contain later work in which a
// student has rewritten copied code.
func (s *similarCommand) gradedVersions(c *runner.Course, lab *marks.Lab, sources []intake.Source) ([][]intake.Source, error) {
	reports := []string{s.Report}
	if s.Report == "" {
		all, err := term.OpenAll(c)
		if err != nil {
			return nil, err
		}
		onLab := slices.DeleteFunc(all, func(r *grading.Stored) bool { return r.Lab.Dir != lab.Dir })
		reports = foldersOf(term.WithoutSuperseded(onLab))
	}
	versions := make([][]intake.Source, len(sources))
	for _, out := range reports {
		if err := addVersions(versions, out, lab, sources); err != nil {
			return nil, err
		}
	}
	checkedOut := 0
	for i, h := range sources {
		if versions[i] == nil {
			versions[i] = []intake.Source{h}
		}
		if versions[i][0].Revision.Name == "" && disk.Exists(filepath.Join(h.Path, ".git")) {
			checkedOut++
		}
	}
	if checkedOut > 0 {
		fmt.Printf("%d %s without a graded commit: using the checked-out files; use -r to choose a report\n",
			checkedOut, format.Plural(checkedOut, "clone"))
	}
	return versions, nil
}

// addVersions appends what one report graded of sources[i] to versions[i], including forgotten files that the staff
// added with correct.
func addVersions(versions [][]intake.Source, out string, lab *marks.Lab, sources []intake.Source) error {
	commits, err := commitsByPath(out, lab)
	if err != nil {
		return err
	}
	corrections, err := record.ReadCorrections(out)
	if err != nil {
		return err
	}
	graded := 0
	for i, h := range sources {
		path, err := filepath.Abs(h.Path)
		if err != nil {
			return err
		}
		commit, found := commits[path]
		if !found {
			continue
		}
		if commit != "" {
			h.Revision.Name = commit
			graded++
		}
		versions[i] = append(versions[i], h)
		for _, c := range corrections {
			if c.Added != nil && strings.HasSuffix(h.ID, "/"+c.ID) { // DiscoverClasses puts the class before the ID
				versions[i] = append(versions[i], intake.At(filepath.Join(out, c.Copy)))
			}
		}
	}
	if graded > 0 {
		fmt.Printf("%d %s: using the commits graded in %s\n", graded, format.Plural(graded, "submission"), out)
	}
	return nil
}

// commitsByPath returns the commits that a report on a lab has graded, by the absolute path of the submission.
func commitsByPath(out string, lab *marks.Lab) (map[string]string, error) {
	state, err := grading.Read(out)
	if err != nil {
		return nil, err
	}
	if state.Lab != lab.Dir {
		return nil, fmt.Errorf("%s is a report on %s, not on %s", out, state.Lab, lab.Dir)
	}
	byID, err := gradedCommits(out)
	if err != nil {
		return nil, err
	}
	paths := slices.DeleteFunc(state.Paths, func(path string) bool { return !disk.Exists(path) })
	found, _, _ := intake.Discover(paths, lab.Dirs()) // the folders may hold something else by now
	byPath := make(map[string]string)
	for _, h := range found {
		if commit, isGraded := byID[h.ID]; isGraded {
			byPath[h.Path] = commit
		}
	}
	return byPath, nil
}

// writeSimilar writes a folder with the stubs, and one for each submission with the student's
// files of the lab, except unchanged stubs. It leaves out files of the labs that this lab
// builds on, which were compared when they were submitted. It returns the number of written
// submissions and why others are missing.
func writeSimilar(
	c *runner.Course, lab *marks.Lab, submissions [][]intake.Source, dir string,
) (written int, leftOut []string, err error) {
	if locate.HasFiles(dir) {
		return 0, nil, fmt.Errorf("%s is not empty: choose a new folder with -o", dir)
	}
	stubs, err := c.StubsOf(lab)
	if err != nil {
		return 0, nil, err
	}
	for _, versions := range submissions {
		h := versions[0]
		files, unread := mergeVersions(c, lab, versions, stubs)
		for _, why := range unread {
			leftOut = append(leftOut, h.Student+": "+why)
		}
		if len(files) == 0 {
			if unread == nil {
				leftOut = append(leftOut, h.Student+": it contains only the stubs for "+lab.Dir)
			}
			continue
		}
		if err := disk.ReplaceAll(filepath.Join(dir, "submissions", format.Slug(h.Student)), files); err != nil {
			return 0, nil, err
		}
		written++
	}
	if written < 2 {
		return written, leftOut, os.RemoveAll(filepath.Join(dir, "submissions"))
	}
	return written, leftOut, disk.ReplaceAll(filepath.Join(dir, "base"), stubs)
}

// mergeVersions returns the student's files from all versions of a submission, and why any version couldn't be read.
// If the versions of raft.go differ, the further ones are called raft.2.go, raft.3.go and so on. They stay in one
// submission so that the checker doesn't compare students with themselves.
func mergeVersions(
	c *runner.Course, lab *marks.Lab, versions []intake.Source, stubs map[string][]byte,
) (merged map[string][]byte, unread []string) {
	merged = make(map[string][]byte)
	for _, h := range versions {
		sub, err := c.Read(h, lab)
		files := lab.FilesOf(lab, sub.Files)
		if len(files) == 0 && err != nil {
			unread = append(unread, err.Error())
		}
		maps.DeleteFunc(files, func(name string, text []byte) bool { return bytes.Equal(stubs[name], text) })
		for name, text := range files {
			stem := strings.TrimSuffix(name, ".go")
			for n := 2; merged[name] != nil && !bytes.Equal(merged[name], text); n++ {
				name = fmt.Sprintf("%s.%d.go", stem, n)
			}
			merged[name] = text
		}
	}
	return merged, slices.Compact(unread)
}
