package intake

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"regexp"
	"strconv"
)

// If a file is stored in Git LFS, a commit contains only a pointer to it:
//
//	version https://git-lfs.github.com/spec/v1
//	oid sha256:4d7a214614ab2935c943f9e0ff69d22eadbb8f32b1258daaa5e2ca10d17e2393
//	size 12345
//
// The file is in the folder lfs of the repository, if it was fetched. The student can write any pointer and, in a
// bare repository, also this folder.

// maxPointer is the maximum size of a pointer in bytes.
const maxPointer = 1024

var (
	anyPointer = regexp.MustCompile(`\Aversion https://(git-lfs|hawser)\.github\.com/spec/`)
	lfsPointer = regexp.MustCompile(`\A[^\n]+\n(?:ext-[^\n]+\n)*oid sha256:([0-9a-f]{64})\nsize ([0-9]{1,18})\n?\z`)
)

// isPointer reports whether a text is a pointer of Git LFS.
func isPointer(text []byte) bool { return len(text) <= maxPointer && anyPointer.Match(text) }

// pointerTo returns the pointer that a commit contains if it stores a text in Git LFS.
func pointerTo(text []byte) []byte {
	return fmt.Appendf(nil, "version https://git-lfs.github.com/spec/v1\noid sha256:%x\nsize %d\n",
		sha256.Sum256(text), len(text))
}

// fromLFS returns the text of a file, which it reads from a git repository if the text is a pointer. It returns
// more than most bytes only if the file is larger. dir is the folder of the repository, or "" if there is none.
func fromLFS(dir string, text []byte, most int) ([]byte, error) {
	if !isPointer(text) {
		return text, nil
	}
	if dir == "" {
		return nil, errors.New("it is only a pointer of Git LFS, without the contents of the file; " +
			"submit the file itself")
	}
	m := lfsPointer.FindSubmatch(withLF(text))
	if m == nil {
		return nil, errors.New("it is a pointer of Git LFS that cannot be read")
	}
	oid := string(m[1])
	size, err := strconv.Atoi(string(m[2]))
	if err != nil {
		return nil, err
	}
	if size > most {
		return make([]byte, most+1), nil
	}
	text, err = readObject(dir, path.Join("lfs/objects", oid[:2], oid[2:4], oid), size)
	if err != nil {
		return nil, fmt.Errorf("it is stored in Git LFS, and the repository does not have its contents (%w); "+
			"run git lfs fetch --all in the repository, or submit the file without Git LFS", err)
	}
	if fmt.Sprintf("%x", sha256.Sum256(text)) != oid {
		return nil, errors.New("it is stored in Git LFS, and its contents in the repository are damaged")
	}
	return text, nil
}

// readObject reads a file of a known size below a folder. It follows no links.
func readObject(dir, name string, size int) ([]byte, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, errors.New("the repository cannot be read")
	}
	defer root.Close()
	for at := name; at != "."; at = path.Dir(at) {
		info, err := root.Lstat(at)
		switch {
		case err != nil:
			return nil, errors.New("they are missing")
		case at == name && !info.Mode().IsRegular(), at != name && !info.IsDir():
			return nil, errors.New("there is a link or a special file")
		case at == name && info.Size() != int64(size):
			return nil, errors.New("they have another size")
		}
	}
	return readAll(func() (io.ReadCloser, error) { return root.Open(name) }, int64(size))
}
