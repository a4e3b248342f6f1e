package lint

import (
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// common are the packages that the files of every lab may import. They only compute:
// none opens a file, starts a process, or accesses data that was not passed to it. See
// refusals for the reasons against other packages.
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
	"bufio", "bytes", "cmp", "compress/flate", "compress/gzip", "compress/zlib",
	"container/heap", "container/list", "container/ring", "context",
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

// A refusal is the reason against some packages, and against those below them.
type refusal struct {
	packages []string
	why      string // completes the sentence "it …"
}

// refusals are searched in this order.
var refusals = []refusal{
	{
		packages: []string{"os/exec", "plugin", "syscall", "unsafe", "golang.org/x/sys"},
		why:      "gives direct access to the operating system or to arbitrary memory",
	},
	{
		packages: []string{"embed", "io/fs", "io/ioutil", "path/filepath"},
		why:      "can read files, but a node's only storage is its Persister",
	},
	{
		packages: []string{"flag", "os"},
		why:      "gives access to the process that runs all the nodes and the test, or to its files",
	},
	{
		packages: []string{"runtime"},
		why:      "can inspect, stop or change the process that runs all the nodes and the test",
	},
	{
		packages: []string{"net/mail", "net/netip", "net/url"},
		why:      "is for real network addresses, but nodes are addressed by labrpc.NodeID",
	},
	{
		packages: []string{"net"},
		why:      "opens real connections; use Call on one of env.Peers()",
	},
	{
		packages: []string{"html/template", "reflect", "text/template"},
		why:      "can reach code and data that aren't yours, such as another node's state",
	},
	{
		packages: []string{"expvar", "unique"},
		why:      "keeps a table that all nodes would share",
	},
	{
		packages: []string{"weak"},
		why:      "depends on the garbage collector, so runs could not be reproduced from their seed",
	},
	{
		packages: []string{"hash/maphash"},
		why: "gives different results in each process, " +
			"so runs could not be reproduced from their seed; use hash/fnv",
	},
	{
		packages: []string{"uuid", "github.com/google/uuid"},
		why:      "uses a generator that all nodes would share; draw ids from env.Rand()",
	},
	{
		packages: []string{"encoding/json/v2"},
		why:      "writes maps in random order, so runs could not be reproduced from their seed; use encoding/json",
	},
	{
		packages: []string{"testing", "distlabs/labrpc/attest", "distlabs/labrpc/simtest", "distlabs/solutions", "distlabs/grader"},
		why:      "is for tests, not for submissions",
	},
	{
		packages: []string{"distlabs/labrpc", "distlabs/labgob"},
		why:      "is part of the test framework",
	},
}

// whyRefused returns why a package must not be imported. It completes the sentence "it …".
func whyRefused(l course.Lab, p string) string {
	contains := func(root string) bool { return p == root || strings.HasPrefix(p, root+"/") }
	for _, r := range refusals {
		if slices.ContainsFunc(r.packages, contains) {
			return r.why
		}
	}
	root, rest, _ := strings.Cut(p, "/")
	folder, _, _ := strings.Cut(rest, "/")
	inLab := root == "distlabs" && course.IsLab(folder)
	switch {
	case inLab && rest == l.Dir:
		return "is this lab's own package"
	case inLab && !slices.Contains(l.Folders(), folder):
		return "belongs to another lab"
	case root == "distlabs", root == ".", root == "..": // the path does not show who wrote the package
		return "is not one of the course packages that this lab may use. " +
			"If you wrote it, move its code into the lab's folder, because only files directly in that folder are graded"
	case strings.Contains(root, "."):
		return "belongs to another module, and you may use only the standard library and the course's packages"
	}
	return "is not on the grader's list of safe packages"
}
