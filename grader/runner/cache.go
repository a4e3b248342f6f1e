package runner

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"sync"
)

// Go checks only the size of a compiled package in its build cache. If a crash has left zeros in one, the compiler and
// the linker can fail with almost any message, or even produce a wrong program. So we check the contents ourselves.

// cacheAdvice follows an error that a damaged build cache can cause.
const cacheAdvice = "Run go clean -cache, and then grade again"

// cachedPackage matches a line that tells the compiler or the linker to read a package from the cache. The submatches
// are the package's import path, its file, and the SHA-256 hash in the file's name.
var cachedPackage = regexp.MustCompile(`(?m)^packagefile ([^=\n]+)=(.*([0-9a-f]{64})-d)$`)

// damagedPackage returns the import path of a damaged package that a build took from Go's cache, or "". temp is the
// GOTMPDIR of a go command that ran with -work.
func damagedPackage(temp string) string {
	lists, _ := fs.Glob(os.DirFS(temp), "*/*/importcfg*") // the pattern is valid
	damaged, anyMatches := "", false
	for _, list := range lists {
		text, _ := os.ReadFile(filepath.Join(temp, list)) // after an error, the build's output decides
		for _, m := range cachedPackage.FindAllStringSubmatch(string(text), -1) {
			switch hash, err := hashOfEntry(m[2]); {
			case err != nil: // Go may have trimmed its cache since the build
			case hash == m[3]:
				anyMatches = true
			default:
				damaged = m[1]
			}
		}
	}
	if !anyMatches { // a future Go may name its files differently
		return ""
	}
	return damaged
}

// A cacheEntry is one version of a file in Go's cache.
type cacheEntry struct {
	path     string
	modified int64 // nanoseconds since 1970
}

// entryHashes maps each cacheEntry to its hash, because all submissions import nearly the same packages.
var entryHashes sync.Map

// hashOfEntry returns the SHA-256 hash of a file in Go's cache.
func hashOfEntry(path string) (string, error) {
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	entry := cacheEntry{path, info.ModTime().UnixNano()}
	if known, ok := entryHashes.Load(entry); ok {
		return known.(string), nil
	}
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	hasher := sha256.New()
	if _, err := io.Copy(hasher, file); err != nil {
		return "", err
	}
	hash := hex.EncodeToString(hasher.Sum(nil))
	entryHashes.Store(entry, hash)
	return hash, nil
}
