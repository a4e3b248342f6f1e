package intake

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/labrpc/source"
)

// A whole class in an unknown form must not be graded as one student. Several folders or archives
// that contain .go files of the same name are the sign of a class.

func unknownClass(path, found string) error {
	return fmt.Errorf("%s seems to hold a whole class's submissions in an unsupported layout: %s. The grader can "+
		"read exports from Gradescope (with a %s), Canvas (files named student_501_9001_name) and Moodle (names "+
		"containing assignsubmission), or a folder with one subfolder, archive or repository per student",
		path, found, gradescopeIndex)
}

func few(names []string) string {
	var short []string
	for _, name := range names {
		short = append(short, format.Plain(filepath.Base(name)))
	}
	return format.List(short, 3)
}

// repeats reports whether two of some folders or archives have a .go file of the same name. files
// returns the paths of their .go files. If some of these are in the folder of a lab, the others do
// not count.
func repeats(names []string, labs []string, files func(name string) []string) bool {
	seenIn := make(map[string]string)
	for _, name := range names {
		all := files(name)
		inLab := slices.DeleteFunc(slices.Clone(all), func(file string) bool {
			return !slices.Contains(labs, path.Base(path.Dir(file)))
		})
		if len(inLab) > 0 {
			all = inLab
		}
		for _, file := range all {
			if other, seen := seenIn[path.Base(file)]; seen && other != name {
				return true
			}
			seenIn[path.Base(file)] = name
		}
	}
	return false
}

// isClass reports whether a folder contains the folders, archives or repositories of several students.
func isClass(dir string, labs []string) bool {
	l, err := listFolder(dir)
	if err != nil {
		return false
	}
	all := slices.Concat(l.dirs, l.files)
	clones := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return gitDir(l.where(name)) == "" })
	filesIn := func(name string) []string { return goFiles(l.where(name)) }
	return len(clones) > 1 || repeats(all, labs, filesIn) && !holdsLabs(dir, labs)
}

// classBelow returns the folder with a class that is at dir, or below it if only one folder on each level has any work.
// It returns "" if there is none, and an error if the class is in an unknown layout.
func classBelow(dir string, labs []string) (string, error) {
	for depth := range maxWrappers {
		l, err := listFolder(dir)
		if err != nil || gitDir(dir) != "" || holdsVersions(dir) {
			break // reading it as a submission will report any error
		}
		if isSubmission(dir, labs) {
			return "", errors.Join(flatClass(l), strayClass(l, labs))
		}
		// Archives that can't be opened repeat no names, but a lone student rarely has so many, or so far down.
		archives := len(l.archives())
		if isClass(dir, labs) || (archives > 2 || archives > 1 && depth > 0) && !holdsLabs(dir, labs) {
			return dir, nil
		}
		if len(l.dirs) > 1 { // a form has a folder for each question, and some ask only for documents
			l.dirs = slices.DeleteFunc(l.dirs, func(name string) bool { return hasOnlyDocuments(l.where(name)) })
		}
		if len(l.dirs) != 1 || archives > 0 {
			break
		}
		dir = l.where(l.dirs[0])
	}
	return "", nil
}

func hasOnlyDocuments(dir string) bool {
	l, err := listFolder(dir)
	return err == nil && gitDir(dir) == "" && l.dirs == nil && !l.hasGoFile() && len(l.archives()) == 0
}

// labTitle matches a name that says which lab a file or folder is for, but not whose it is.
var labTitle = regexp.MustCompile(`(?i)^lab[ _-]?\d+$`)

// versionFolder matches the name of a folder in which a platform keeps one of a student's attempts.
var versionFolder = regexp.MustCompile(`(?i)^(v|version|attempt|versuch|revision)[ _-]?\d{1,2}$`)

// holdsVersions reports whether a folder has only numbered attempts, which can't be different students.
func holdsVersions(dir string) bool {
	l, err := listFolder(dir)
	isOther := func(name string) bool { return !versionFolder.MatchString(name) }
	return err == nil && len(l.dirs) > 0 && len(l.archives()) == 0 && !slices.ContainsFunc(l.dirs, isOther)
}

// areGroups reports whether most of a folder's n entries are groups of students, such as sections. classes lists the
// entries that contain several submissions. Those may also be students with several attempts, but a student has only a
// few attempts, and a group usually has more students than there are groups.
func areGroups(classes []string, n int) bool {
	const fewAttempts = 4
	groups := 0
	for _, dir := range classes {
		l, err := listFolder(dir)
		if err != nil {
			continue
		}
		names := slices.Concat(l.dirs, l.archives())
		if len(names) >= min(n, fewAttempts+1) && !areAttempts(names) {
			groups++
		}
	}
	return groups > 1 && 2*groups > n
}

// goFiles returns the paths of the .go files in a folder or an archive, and in the archives of a
// folder.
func goFiles(at string) (names []string) {
	add := func(name string) {
		if path.Ext(name) == ".go" && !slices.ContainsFunc(strings.Split(name, "/"), ignored) {
			names = append(names, name)
		}
	}
	if !isDir(at) {
		if l, err := list(at, maxZipIndex); l != nil && err == nil {
			for _, name := range l.members {
				add(name)
			}
		}
		return names
	}
	entries := 0
	_ = fs.WalkDir(os.DirFS(at), ".", func(name string, e fs.DirEntry, err error) error {
		if entries++; err != nil || entries > 1000 {
			return fs.SkipAll
		}
		if e.IsDir() && name != "." && ignored(e.Name()) {
			return fs.SkipDir
		}
		if e.Type().IsRegular() {
			add(name)
			if packedName(name) {
				names = append(names, goFiles(filepath.Join(at, name))...)
			}
		}
		return nil
	})
	return names
}

// hasGoFile reports whether one of the listed files is a .go file.
func (l *listing) hasGoFile() bool {
	return slices.ContainsFunc(l.files, func(name string) bool { return path.Ext(name) == ".go" })
}

// hasLab reports whether one of the listed folders is named after a lab.
func (l *listing) hasLab(labs []string) bool {
	return slices.ContainsFunc(l.dirs, func(name string) bool { return slices.Contains(labs, name) })
}

// packedClass returns an error if an archive contains the folders or archives of several students.
func packedClass(at string, labs []string) error {
	if holdsLabs(at, labs) {
		return nil
	}
	l, err := list(at, maxExportIndex)
	for range maxWrappers {
		if l == nil || err != nil || l.hasLab(labs) {
			return err
		}
		if l.hasGoFile() {
			return flatClass(l)
		}
		if repeats(l.dirs, labs, l.goFilesIn) {
			return unknownClass(at, fmt.Sprintf("it is an archive of %d folders (%s); unpack it and pass "+
				"the folder instead",
				len(l.dirs), few(l.dirs)))
		}
		if archives := l.archives(); len(archives) > 1 {
			return unknownClass(at, fmt.Sprintf("it is an archive of %d archives (%s); unpack it and pass "+
				"the folder instead",
				len(archives), few(archives)))
		}
		if len(l.dirs) != 1 {
			return nil
		}
		l, err = l.in(l.dirs[0])
	}
	return err
}

// goFilesIn returns the paths of the .go files in one of an archive's folders. If there are none, it looks into the
// folder's archives. All those that it can't list count as the same file.
func (l *listing) goFilesIn(dir string) []string {
	isOther := func(name string) bool { return path.Ext(name) != ".go" }
	members := slices.DeleteFunc(slices.Clone(l.members), func(name string) bool { return !strings.HasPrefix(name, l.top+dir+"/") })
	names := slices.DeleteFunc(slices.Clone(members), isOther)
	if len(names) > 0 {
		return names
	}
	archives := slices.DeleteFunc(members, func(name string) bool { return !packedName(name) || ignored(path.Base(name)) })
	for _, archive := range archives[:min(len(archives), maxPacked)] {
		if inner := l.nested(strings.TrimPrefix(archive, l.top)); inner != nil {
			names = append(names, slices.DeleteFunc(inner.members, isOther)...)
		} else {
			names = append(names, "an unknown file")
		}
	}
	return names
}

// severalAttempts returns the refusal for a student's folder that looks like a class.
func severalAttempts(dir string) error {
	l, err := listFolder(dir)
	if err != nil {
		return err
	}
	var names []string
	for _, name := range slices.Concat(l.dirs, l.files) {
		if at := l.where(name); goFiles(at) != nil || isArchive(at) || gitDir(at) != "" {
			names = append(names, strconv.Quote(format.Plain(name)))
		}
	}
	return refusalf("it contains several folders or archives with the same .go files (%s); submit one of them",
		strings.Join(names, ", "))
}

// flatClass returns an error if a folder or an archive contains the files of several students next to each
// other, such as ada_raft.go and ben_raft.go, or ada.go, ben.go and cy.go. They declare the same names, so
// they cannot be one program.
func flatClass(l *listing) error {
	if l.packed() && l.zipped == nil {
		return nil // a .tar cannot be read in any order
	}
	declared := make(map[string][]string) // the files that declare a name
	for _, name := range l.files {
		if path.Ext(name) != ".go" {
			continue
		}
		text, err := readAll(l.file(name).open, maxFile)
		if err != nil {
			return err
		}
		if source.Excluded(name, text) != "" {
			continue // files for other systems may declare the same
		}
		for _, symbol := range slices.Sorted(slices.Values(source.Declared(text))) {
			others := slices.DeleteFunc(slices.Clone(declared[symbol]), func(other string) bool {
				return original(other) == original(name)
			})
			declared[symbol] = append(declared[symbol], name)
			if len(others) > 1 || len(others) == 1 && sameEnd(others[0], name) {
				found := fmt.Sprintf("%s and %s both declare %s; put each student's files in a separate folder",
					format.Plain(others[0]), format.Plain(name), symbol)
				return unknownClass(l.path, found)
			}
		}
	}
	return nil
}

// download matches the number that a browser adds to a second download: "raft (1).go".
var download = regexp.MustCompile(` ?\(\d+\)`)

func original(name string) string { return download.ReplaceAllString(name, "") }

// sameEnd reports whether two names differ only in the words before the last one.
func sameEnd(a, b string) bool {
	i, j := strings.LastIndexAny(a, "_- "), strings.LastIndexAny(b, "_- ")
	return i > 0 && j > 0 && a[i:] == b[j:]
}

// strayClass returns an error if a folder of students' folders also has .go files. If the folders contain
// files with the same names, they are old versions of one student's work.
func strayClass(l *listing, labs []string) error {
	isOnTop := func(file string) bool { return slices.Contains(l.files, path.Base(file)) }
	otherGoFiles := func(name string) []string { return slices.DeleteFunc(goFiles(l.where(name)), isOnTop) }
	if !l.hasLab(labs) && repeats(l.dirs, labs, otherGoFiles) {
		return unknownClass(l.path, fmt.Sprintf("it contains both .go files and %d folders (%s), some of which have "+
			".go files with the same names; keep either the files or the folders",
			len(l.dirs), few(l.dirs)))
	}
	if archives := l.archives(); !l.hasLab(labs) && repeats(archives, labs, otherGoFiles) {
		loose := slices.DeleteFunc(slices.Clone(l.files), func(name string) bool { return path.Ext(name) != ".go" })
		return unknownClass(l.path, fmt.Sprintf("it contains both .go files and %d archives; "+
			"move each of those files (%s) into a folder named after its student", len(archives), few(loose)))
	}
	return nil
}

// refusal returns why an export that is not named alone is refused. It returns nil for an export of
// one student, which can be graded.
func (e *export) refusal() error {
	if len(e.found) < 2 {
		return nil
	}
	return fmt.Errorf("it looks like %s with the submissions of %d students, which must be graded by itself",
		e.form, len(e.found))
}

// refuseExports refuses the submissions that look like exports of several students. It returns an
// error if nothing else can be graded.
func refuseExports(dir string, all []Source) error {
	var exports []string
	for i := range all {
		if e, err := exported(all[i].Path, maxZipIndex); err == nil && e != nil && len(e.found) > 1 {
			all[i].refused = e.refusal()
			exports = append(exports, all[i].Path)
		}
	}
	hasCode := func(h Source) bool { return h.refused == nil && len(goFiles(h.Path)) > 0 }
	if len(exports) == 0 || slices.ContainsFunc(all, hasCode) {
		return nil
	}
	return unknownClass(dir, fmt.Sprintf("it contains %d %s (%s); pass the export itself instead of the folder",
		len(exports), format.Plural(len(exports), "export"), few(exports)))
}
