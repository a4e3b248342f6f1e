package batch

import (
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
)

// importedCode returns the code, without comments, of the course's packages that some Go files import,
// directly or not. The keys are paths relative to root. Packages that are missing from root are left out,
// because an autograder has no grader folder.
func importedCode(files fs.FS, root string) (map[string]string, error) {
	course := os.DirFS(root)
	code := make(map[string]string)
	seen := make(map[string]bool)
	next, err := readPackage(files, ".", make(map[string]string))
	for err == nil && len(next) > 0 {
		dir := next[0]
		next = next[1:]
		if seen[dir] {
			continue
		}
		seen[dir] = true
		var imports []string
		imports, err = readPackage(course, dir, code)
		next = append(next, imports...)
	}
	return code, err
}

// readPackage adds the code of a package's files to code, and returns the folders of the course's packages that
// they import.
func readPackage(files fs.FS, dir string, code map[string]string) (imports []string, err error) {
	names, err := fs.Glob(files, path.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") || strings.HasPrefix(path.Base(name), ".") {
			continue
		}
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		code[name] = codeOf(text)
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
		if err != nil {
			return nil, err
		}
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
			if folder, ours := strings.CutPrefix(imported, "distlabs/"); ours {
				imports = append(imports, folder)
			}
		}
	}
	return imports, nil
}
