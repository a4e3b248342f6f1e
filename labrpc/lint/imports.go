package lint

import (
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// common are the packages that the files of every lab may import. They only compute:
// none opens a file, starts a process, or accesses data that was not passed to it. Other
// packages are forbidden for these reasons:
//
//   - unsafe, C, syscall, plugin and embed give access to any memory of the process
//     or to files, with which a submission could forge its result.
//   - os, net and similar packages leave the simulated network.
//   - reflect and text/template can read unexported fields, such as the state of
//     another node.
//   - runtime and runtime/debug can stop or change the whole process.
//   - unique returns the first of two equal values, such as 0 and -0, to all nodes.
//   - testing belongs to the harness.
//
// A few functions of os, reflect, runtime and others are allowed: see restricted_packages.go. The
// shared variables of the allowed packages must not be changed: see shared.go. Of labrpc
// and labgob, only the names in allowed.go may be used.
//
// math/rand and crypto/rand are allowed because many programs from other courses use
// them, and the test sets their seed. A node could only find out that other nodes use
// them too. log is allowed for debugging. log.Fatal ends the process, which never counts
// as a pass, and the grader does not trust the text on stderr.
var common = []string{
	"bufio", "bytes", "cmp", "container/heap", "container/list", "container/ring", "context",
	"crypto/md5", "crypto/rand", "crypto/sha1", "crypto/sha256", "crypto/sha512",
	"encoding", "encoding/base64", "encoding/binary", "encoding/gob", "encoding/hex", "encoding/json",
	"errors", "fmt", "hash", "hash/adler32", "hash/crc32", "hash/crc64", "hash/fnv", "io", "iter", "log", "log/slog",
	"maps", "math", "math/big", "math/bits", "math/cmplx", "math/rand", "math/rand/v2", "path", "regexp", "slices",
	"sort", "strconv", "strings", "sync", "sync/atomic", "text/tabwriter", "time", "unicode", "unicode/utf16",
	"unicode/utf8",
	"distlabs/labgob", "distlabs/labrpc",
}

// mayImport reports whether the files of the lab may import a package: one that every
// lab may import, one of Imports, the api package of the lab, or a lab that it builds on
// and its api package.
func mayImport(l course.Lab, p string) bool {
	if slices.Contains(common, p) || slices.Contains(l.Imports, p) {
		return true
	}
	ours, ok := strings.CutPrefix(p, "distlabs/")
	dir, name := path.Split(ours)
	dir = strings.TrimSuffix(dir, "/")
	return ok && (slices.Contains(l.On, ours) ||
		strings.HasSuffix(name, "api") && (dir == l.Dir || slices.Contains(l.On, dir)))
}

// renamed returns the path of a package of the course that is imported from a module with another
// name, or "".
func renamed(l course.Lab, p string) string {
	for rest := p; rest != "" && !mayImport(l, p); _, rest, _ = strings.Cut(rest, "/") {
		if ours := "distlabs/" + rest; mayImport(l, ours) {
			return ours
		}
	}
	return ""
}

// insteadOf returns what to use instead of a package.
func insteadOf(p string) string {
	switch p {
	case "reflect":
		return "; compare values with ==, slices.Equal or maps.Equal"
	case "os", "os/signal":
		return "; return an error instead of exiting, and print with fmt or log"
	case "runtime", "runtime/debug":
		return "; wait on a channel or a sync.Cond instead of yielding"
	}
	return ""
}
