package source

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
)

// IsStudentFile reports whether a file in a lab's folder is the student's: a .go file
// that is not a test, and whose name go does not ignore.
func IsStudentFile(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") && !isIgnored(filepath.Base(name))
}

// isIgnored reports whether go ignores a file because its name begins with "." or "_". Emacs, for example, creates
// .#raft.go, a link to a file that does not exist, while raft.go has unsaved changes.
func isIgnored(base string) bool { return strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") }

// ReadOverlay reads an overlay file of the go command. The result maps the absolute path of each file to the path of
// its replacement, or to "" if the file is removed. Relative paths in the overlay begin at root. If name is "", the
// overlay is empty.
func ReadOverlay(name, root string) (map[string]string, error) {
	replace := make(map[string]string)
	if name == "" {
		return replace, nil
	}
	text, err := os.ReadFile(name)
	var overlay struct{ Replace map[string]string }
	if err == nil {
		err = json.Unmarshal(text, &overlay)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the overlay %s: %w", name, err)
	}
	absolute := func(path string) string {
		switch {
		case path == "":
			return ""
		case filepath.IsAbs(path):
			return filepath.Clean(path) // on Windows, it may have slashes
		}
		return filepath.Join(root, path)
	}
	for to, from := range overlay.Replace {
		replace[absolute(to)] = absolute(from)
	}
	return replace, nil
}

// WriteOverlay writes an overlay of the go command.
func WriteOverlay(replace map[string]string, name string) error {
	text, err := json.MarshalIndent(map[string]any{"Replace": replace}, "", "\t")
	if err == nil {
		err = os.WriteFile(name, text, 0o666)
	}
	if err != nil {
		return fmt.Errorf("cannot write the overlay %s: %w", name, err)
	}
	return nil
}

// Copy copies the student's files in some folders into another one, and returns an overlay with
// which the go command and Read use the copies. Files that the student saves afterwards then have no effect.
func Copy(dirs []string, overlay map[string]string, into string) (map[string]string, error) {
	copied := maps.Clone(overlay)
	for _, dir := range dirs {
		files, err := StudentFiles(dir, overlay)
		if err != nil {
			return nil, err
		}
		for to, from := range files {
			text, err := os.ReadFile(from)
			if err == nil {
				copied[to] = filepath.Join(into, filepath.Base(dir)+"-"+filepath.Base(to))
				err = os.WriteFile(copied[to], text, 0o666)
			}
			if err != nil {
				return nil, err
			}
		}
	}
	return copied, nil
}

// StudentFiles returns the student's files in the folder of a lab. It maps each to the file that holds its text, which
// differs if the overlay replaces it.
func StudentFiles(dir string, overlay map[string]string) (map[string]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	files := make(map[string]string)
	add := func(path, text string) {
		if IsStudentFile(path) {
			files[path] = text
		}
	}
	for _, e := range entries {
		path := filepath.Join(dir, e.Name())
		if info, err := os.Stat(path); err != nil || !info.IsDir() { // also a link to a folder is no file
			add(path, path)
		}
	}
	for path, text := range overlay {
		if filepath.Dir(path) == dir {
			add(path, text)
		}
		if text == "" {
			delete(files, path)
		}
	}
	return files, nil
}

// Compiled returns the texts of the student's files in the folder of a lab that go compiles, by their
// names.
func Compiled(dir string, overlay map[string]string) (map[string][]byte, error) {
	paths, err := StudentFiles(dir, overlay)
	if err != nil {
		return nil, err
	}
	files := make(map[string][]byte)
	for path, from := range paths {
		text, err := os.ReadFile(from)
		if err != nil {
			return nil, err
		}
		if name := filepath.Base(path); filepath.Ext(name) == ".go" && Excluded(name, text) == "" {
			files[name] = text
		}
	}
	return files, nil
}

// Read reads the program in the folder of a lab, as [Compiled] does.
func Read(dir string, overlay map[string]string) (*Package, error) {
	files, err := Compiled(dir, overlay)
	if err != nil {
		return nil, fmt.Errorf("cannot read the program: %w", err)
	}
	return New(files), nil
}

// ReadStudentFiles returns the texts of the student's files in the folder of a lab, by their base names. overlay is the
// path of an overlay whose relative paths begin at the parent of this folder, or "".
func ReadStudentFiles(dir, overlay string) (map[string][]byte, error) {
	replace, err := ReadOverlay(overlay, filepath.Dir(dir))
	if err != nil {
		return nil, err
	}
	files, err := StudentFiles(dir, replace)
	texts := make(map[string][]byte)
	for path, from := range files {
		if texts[filepath.Base(path)], err = os.ReadFile(from); err != nil {
			return nil, err
		}
	}
	return texts, err
}
