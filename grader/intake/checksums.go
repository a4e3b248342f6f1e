package intake

import (
	"crypto/sha256"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Checksum returns a hash of the submitted files' sizes and checksums. A .zip stores both, so an export gives the same
// hash whether or not it is unpacked.
func (h Source) Checksum() string { return digestOfSums(h.checksums()) }

func digestOfSums(sums []string) string {
	slices.Sort(sums)
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(strings.Join(sums, "\n"))))
}

func (h Source) checksums() (sums []string) {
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
	return sums
}

// ChecksumsOnDisk returns two hashes of the files in [Source.Paths]. Only the second covers their names, so it shows
// whether a file was moved. It is "" if some file wasn't read in full, because that file may have changed.
func (h Source) ChecksumsOnDisk() (withoutNames, withNames string) {
	var digests, named []string
	isComplete := true
	for _, root := range h.Paths() {
		var sums []string
		for _, f := range summedFiles(root) {
			sums = append(sums, f.sum)
			named = append(named, fmt.Sprintf("%q %q %s", filepath.Base(root), f.name, f.sum))
			isComplete = isComplete && f.isComplete
		}
		digests = append(digests, digestOfSums(sums))
	}
	slices.Sort(digests)
	if isComplete {
		withNames = digestOfSums(named)
	}
	return strings.Join(digests, " "), withNames
}

// checksumsAt returns the size and checksum of a file, or of each file in a folder.
func checksumsAt(root string) (sums []string) {
	for _, f := range summedFiles(root) {
		sums = append(sums, f.sum)
	}
	return sums
}

type summedFile struct {
	name       string // relative to the root, with slashes
	sum        string // the size and the checksum
	isComplete bool   // the checksum covers the whole file
}

// summedFiles returns a file, or the files in a folder. It skips whatever it can't read, and reads at most maxZip bytes
// in all.
func summedFiles(root string) (files []summedFile) {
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
		sum, read := crc32.NewIEEE(), int64(0)
		if f, err := os.Open(at); err == nil {
			read, _ = io.CopyN(sum, f, left)
			left -= read
			f.Close()
		}
		name, _ := filepath.Rel(root, at) // the walk starts at root, so this can't fail
		files = append(files, summedFile{filepath.ToSlash(name), fmt.Sprint(info.Size(), sum.Sum32()), read == info.Size()})
		return nil
	})
	return files
}
