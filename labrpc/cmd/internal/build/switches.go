package build

import (
	"fmt"
	"os"
	"path/filepath"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

// A Snapshot is a copy of the student's files, which is both read and compiled. Without it, the student might save a
// file in between, and the statements' numbers would then refer to other statements.
type Snapshot struct {
	Program *why.Program // has a switch at each statement
	dir     string
	overlay string // replaces the student's files with the copies
}

// TakeSnapshot copies and reads the student's files. The caller must remove the snapshot.
func (b *Builder) TakeSnapshot(l lab.Lab) (*Snapshot, error) {
	folder, err := b.folders.folder(filepath.Join(l.Out, "bin"))
	if err != nil {
		return nil, err
	}
	s := &Snapshot{dir: filepath.Join(folder, "program")}
	if err := s.fill(l); err != nil {
		s.Remove()
		return nil, err
	}
	return s, nil
}

// Remove removes the copies. An error only wastes space.
func (s *Snapshot) Remove() { os.RemoveAll(s.dir) }

func (s *Snapshot) fill(l lab.Lab) error {
	replace, err := source.ReadOverlay(l.Overlay, l.Root)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(s.dir, 0o777); err != nil {
		return fmt.Errorf("copy the program: %w", err)
	}
	var dirs []string
	for _, name := range course.Find(l.Name).Folders() {
		dirs = append(dirs, filepath.Join(l.Root, name))
	}
	if replace, err = source.Copy(dirs, replace, s.dir); err != nil {
		return fmt.Errorf("copy the program: %w", err)
	}
	s.overlay = filepath.Join(s.dir, "overlay.json")
	if err := source.WriteOverlay(replace, s.overlay); err != nil {
		return err
	}
	s.Program, err = readProgram(l.Dir, replace)
	return err
}

// readProgram reads the program in a folder and adds a switch to each statement.
func readProgram(dir string, overlay map[string]string) (*why.Program, error) {
	p, err := source.Read(dir, overlay)
	if err != nil {
		return nil, err
	}
	return why.NewProgram(p)
}

// switchOverlay writes an overlay with which the student's files in the folder of the lab have a switch
// at each statement, and returns its path. It includes base, another overlay, unless that is "". With the
// environment env, a process leaves out the statements at the places of the lab's Without. If the snapshot is
// nil, the program is read first.
func switchOverlay(l lab.Lab, base, into string, from *Snapshot) (path string, env []string, err error) {
	replace, err := source.ReadOverlay(base, l.Root)
	if err != nil {
		return "", nil, err
	}
	var program *why.Program
	if from != nil {
		program = from.Program
	} else if program, err = readProgram(l.Dir, replace); err != nil {
		return "", nil, err
	}
	if l.Without != "" {
		numbers, err := leaveout.Find(program.Statements, l.Without)
		if err != nil {
			return "", nil, err
		}
		env = []string{leaveout.Variable + "=" + numbers}
	}
	for name, text := range program.Switched {
		path := filepath.Join(into, "switched-"+name)
		if err := os.WriteFile(path, text, 0o666); err != nil {
			return "", nil, err
		}
		replace[filepath.Join(l.Dir, name)] = path
	}
	path = filepath.Join(into, "switch-overlay.json")
	return path, env, source.WriteOverlay(replace, path)
}
