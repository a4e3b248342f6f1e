package handin

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/stubtext"
	"distlabs/grader/say"
	"distlabs/labrpc/source"
)

// Unopened describes work that the grader couldn't open, or whose versions it couldn't choose between. That says nothing
// about what the work is worth, so the report holds the grade. The zero value means that there is no such work.
type Unopened struct {
	Why string `json:"why"`

	// Upload identifies everything that was submitted, so that a decision about it doesn't apply to a later upload.
	Upload string `json:"upload"`
}

// FindUnopened returns the work that reading the submission has missed. tree, commit and err are the results of
// [HandIn.Read], or err is that of [Tree.DropVersions]. stubs holds the stubs that the student seems not to have replaced.
func (h HandIn) FindUnopened(tree *Tree, commit *Commit, err error, stubs map[string][]byte) Unopened {
	var reasons []string
	if errors.As(err, new(refusal)) {
		reasons = []string{err.Error()}
	} else if err == nil && len(stubs) > 0 {
		reasons = append(tree.undecidedFolders(stubs), tree.archivesWithWork(stubs)...)
	}
	if reasons == nil {
		return Unopened{}
	}
	const most = 5
	why := strings.Join(reasons[:min(len(reasons), most)], "; ")
	if commit != nil && commit.ID != "" {
		return Unopened{Why: why, Upload: commit.ID}
	}
	return Unopened{Why: why, Upload: h.uploadDigest()}
}

// undecidedFolders describes the folders with work on the stubs' lab, if none of them was taken as the lab's folder.
func (t *Tree) undecidedFolders(stubs map[string][]byte) []string {
	pkg := packageOfStubs(stubs)
	for name, text := range t.Go {
		if source.IsStudentFile(name) && source.PackageName(text) == pkg {
			return nil
		}
	}
	var dirs []string
	for _, dir := range t.foldersWithWork(stubs) {
		dirs = append(dirs, say.Plain(dir))
	}
	if dirs == nil {
		return nil
	}
	return []string{"the grader couldn't tell which folder to grade, but found work in " + strings.Join(dirs, ", ")}
}

// foldersWithWork returns the ungraded folders with a changed version of a stub, which may have another name.
func (t *Tree) foldersWithWork(stubs map[string][]byte) []string {
	dirs := slices.Collect(maps.Keys(t.versionsOf(stubs)))
	for _, v := range t.byPackage()[packageOfStubs(stubs)] {
		if t.Labs[path.Dir(v.name)] != "" || fromTheCourse.MatchString(v.name) {
			continue
		}
		declared := source.Declared(v.text)
		isDeclared := func(name string) bool { return slices.Contains(declared, name) }
		for _, stub := range stubs {
			if slices.ContainsFunc(source.Declared(stub), isDeclared) && !stubtext.Untouched(v.text, stub) {
				dirs = append(dirs, path.Dir(v.name))
			}
		}
	}
	slices.Sort(dirs)
	return slices.Compact(dirs)
}

// packageOfStubs returns the package of one lab's stubs.
func packageOfStubs(stubs map[string][]byte) string {
	for _, stub := range stubs {
		return source.PackageName(stub)
	}
	return ""
}

// archivesWithWork describes the archives that were left out, unless the grader can see that they have no work on the
// stubs.
func (t *Tree) archivesWithWork(stubs map[string][]byte) (reasons []string) {
	for _, archive := range t.packed {
		if archive.mayHaveWork(stubs) {
			reasons = append(reasons, fmt.Sprintf("the archive %s wasn't unpacked", say.Plain(archive.name)))
		}
	}
	return reasons
}

func (p packed) mayHaveWork(stubs map[string][]byte) bool {
	if p.open == nil {
		return true
	}
	inner, err := p.list(nil, maxDepth-1) // so that no archive inside it is unpacked
	if err != nil {
		return !errors.Is(err, errEmptyFile)
	}
	return len(inner.packed) > 0 || inner.byPackage() == nil || len(inner.foldersWithWork(stubs)) > 0
}

// uploadDigest returns a hash of the submitted files' sizes and checksums. A .zip stores both, so an export gives the same
// hash whether or not it is unpacked.
func (h HandIn) uploadDigest() string {
	var sums []string
	if len(h.Inside) == 0 {
		sums = checksumsAt(h.Path)
	}
	for _, m := range h.Inside {
		if h.export == nil || !h.export.packed() {
			sums = append(sums, checksumsAt(filepath.Join(h.Path, m.Name))...)
			continue
		}
		for name, f := range h.export.zipped {
			isMember := name == m.Name || strings.HasSuffix(m.Name, "/") && strings.HasPrefix(name, m.Name)
			if isMember && !strings.HasSuffix(name, "/") && !slices.ContainsFunc(strings.Split(name, "/"), ignored) {
				sums = append(sums, fmt.Sprint(f.UncompressedSize64, f.CRC32))
			}
		}
	}
	slices.Sort(sums)
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(strings.Join(sums, "\n"))))
}

// checksumsAt returns the size and checksum of a file, or of each file in a folder. It skips whatever it can't read, and
// reads at most maxZip bytes in all.
func checksumsAt(root string) (sums []string) {
	if target, err := filepath.EvalSymlinks(root); err == nil {
		root = target
	}
	left := int64(maxZip)
	_ = filepath.WalkDir(root, func(at string, e fs.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		isIgnored := at != root && ignored(e.Name())
		if isIgnored && e.IsDir() {
			return fs.SkipDir
		}
		info, err := e.Info()
		if err != nil || isIgnored || !info.Mode().IsRegular() {
			return nil
		}
		sum := crc32.NewIEEE()
		if f, err := os.Open(at); err == nil {
			n, _ := io.CopyN(sum, f, left)
			left -= n
			f.Close()
		}
		sums = append(sums, fmt.Sprint(info.Size(), sum.Sum32()))
		return nil
	})
	return sums
}
