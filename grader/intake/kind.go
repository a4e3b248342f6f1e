package intake

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// A kind is a kind of archive. An archive is recognised by its content, because people and
// programs rename files. The ending of the name counts only if the content is unknown.
type kind struct {
	endings []string // in lower case; the first one names the kind
	magic   string   // the content at an offset; "" if only the name counts
	at      int
	unread  string // the kind's name in messages if the grader cannot read it, else ""
}

var kinds = []kind{
	{endings: []string{".zip"}, magic: "PK\x03\x04"},
	{endings: []string{".tar.gz", ".tgz"}, magic: "\x1f\x8b"},
	{endings: []string{".tar.zst", ".tzst"}, magic: "\x28\xb5\x2f\xfd"},
	{endings: []string{".tar.bz2", ".tbz2", ".tbz"}, magic: "BZh"},
	{endings: []string{".tar.xz", ".txz"}, magic: "\xfd7zXZ\x00"},
	{endings: []string{".tar"}, magic: "ustar", at: 257},
	{endings: []string{".zip"}, magic: "PK\x05\x06"}, // an empty one
	{endings: []string{".rar"}, magic: "Rar!\x1a\x07", unread: "a RAR archive"},
	{endings: []string{".7z"}, magic: "7z\xbc\xaf\x27\x1c", unread: "a 7-Zip archive"},
	{endings: []string{".z01"}, magic: "PK\x07\x08", unread: "a part of an archive that was split"},
	{endings: []string{".lz", ".lz4", ".lzma", ".tar.z", ".tar.br"}, unread: "a compressed file in an unusual format"},
	{endings: []string{".cab", ".ace", ".arj", ".lzh", ".sit", ".sitx", ".alz", ".egg", ".cpio"}, unread: "an unusual archive"},
	{endings: []string{".dmg", ".iso"}, unread: "a disk image"},
	{endings: []string{".bundle"}, magic: "# v2 git bundle", unread: "a git bundle"},
}

// readKinds are the endings of the archives that the grader reads, for messages.
var readKinds = []string{".zip", ".tar.gz", ".tgz", ".tar.zst", ".tar.bz2", ".tar.xz", ".tar"}

// archiveKind returns the ending of an archive's name, or "" for other names.
func archiveKind(name string) string {
	for _, k := range kinds {
		for _, ending := range k.endings {
			if strings.HasSuffix(strings.ToLower(name), ending) {
				return ending
			}
		}
	}
	return ""
}

func packedName(name string) bool { return archiveKind(name) != "" }

// kindOf returns the kind of an archive from the beginning of its content, or else from its
// name. It returns nil if neither is known.
func kindOf(name string, head []byte) *kind {
	hasMagic := func(k kind) bool {
		return k.magic != "" && len(head) > k.at && bytes.HasPrefix(head[k.at:], []byte(k.magic))
	}
	i := slices.IndexFunc(kinds, hasMagic)
	if i < 0 {
		i = slices.IndexFunc(kinds, func(k kind) bool { return slices.Contains(k.endings, archiveKind(name)) })
	}
	if i < 0 {
		return nil
	}
	return &kinds[i]
}

// isDocument reports whether a name belongs to a document. Many documents are .zip files.
func isDocument(name string) bool {
	endings := []string{
		".docx", ".xlsx", ".pptx", ".odt", ".ods", ".odp", ".epub", ".jar", ".pages", ".numbers", ".key",
	}
	return slices.Contains(endings, strings.ToLower(filepath.Ext(name)))
}

// isHarmless reports whether a name belongs to a document or a profile, whose contents may look like an archive's.
func isHarmless(name string) bool {
	hasEnding := func(ending string) bool { return strings.HasSuffix(strings.ToLower(name), ending) }
	return isDocument(name) || slices.ContainsFunc([]string{".prof", ".pprof", ".profile", ".pb.gz"}, hasEnding)
}

// beginsArchive reports whether data is the beginning of an archive. Profiles and logs are often compressed too, so a
// compressed file counts only if it contains an archive or Go code, or is damaged.
func beginsArchive(name string, data []byte) bool {
	k := kindOf("", data)
	if k == nil {
		return false
	}
	var contents []byte
	r, end, err := k.decompress(bytes.NewReader(data))
	defer end()
	if err == nil {
		contents, err = io.ReadAll(io.LimitReader(r, headSize))
	}
	return kindOf("", contents) != nil || source.PackageName(contents) != "" || err != nil && !isHarmless(name)
}

// headSize is enough to find the package clause below a file's comments.
const headSize = 16 << 10

func isArchive(path string) bool {
	if !isFile(path) || isDocument(path) {
		return false
	}
	return packedName(path) || kindOf("", headOf(reopened(path))) != nil
}

// headOf returns the beginning of a file, which is enough for kindOf. It returns less if the
// file cannot be read.
func headOf(from io.ReaderAt) []byte {
	head := make([]byte, 512)
	n, _ := from.ReadAt(head, 0)
	return head[:n]
}

// A reopened is the path of a file that is opened for each read, so that it need not be
// closed.
type reopened string

func (path reopened) ReadAt(p []byte, at int64) (int, error) {
	f, err := os.Open(string(path))
	if err != nil {
		return 0, err
	}
	defer f.Close()
	return f.ReadAt(p, at)
}

// refusal returns the error for an archive that the grader cannot read.
func (k *kind) refusal() error {
	return refusalf("it is %s, which the grader cannot read; submit a .zip of the .go files", k.unread)
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
