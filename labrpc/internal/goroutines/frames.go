package goroutines

import (
	"regexp"
	"slices"
	"strings"

	"distlabs/labrpc/stack"
)

// Receiver returns the type whose method the function of a frame is: "(*Raft)", or "".
func Receiver(f *stack.Frame) string {
	typ, _, method := strings.Cut(f.Name(), ".")
	if !method || strings.HasPrefix(typ, "func") {
		return ""
	}
	return typ
}

// IsSleep reports whether a frame is in time.Sleep or in its replacement, which waits for a channel.
func IsSleep(f stack.Frame) bool {
	return f.Func == "time.Sleep" || f.Func == "distlabs/labrpc/seeded.Sleep"
}

// OnlyLocks reports whether the name of a function shows that it only locks or unlocks a mutex.
func OnlyLocks(f *stack.Frame) bool {
	name := strings.ToLower(f.Name())
	name = name[strings.LastIndexByte(name, '.')+1:]
	return strings.HasSuffix(name, "lock") || name == "acquire"
}

// InTestFile reports whether a frame is in a test file.
func InTestFile(f *stack.Frame) bool { return strings.HasSuffix(f.File, "_test.go") }

// OfTests reports whether a frame is in a package below a lab.
func OfTests(f *stack.Frame) bool { return givenFrame.MatchString(f.Func) }

// OfLab reports whether a frame is in the code under test. A generic function of the
// standard library is named after the function into which it was inlined, so its file
// counts.
func OfLab(f *stack.Frame) bool {
	if strings.HasSuffix(f.File, "_test.go") {
		return false
	}
	return labFrame.MatchString(f.Func) && labFile.MatchString(f.File) || ofOwnFolder(f)
}

// ofOwnFolder reports whether a frame is in a program that the student has put into a
// new folder of the course, such as a Raft from another course.
func ofOwnFolder(f *stack.Frame) bool {
	m := topFolder.FindStringSubmatch(f.Func)
	if m == nil {
		return false
	}
	folder := strings.ReplaceAll(m[1]+m[2], "%2e", ".") // the compiler escapes the dots in a path's last element
	isCourses := labName.MatchString(folder) || slices.Contains(stack.CourseFolders, folder)
	return !isCourses && strings.Contains(f.File, "/"+folder+"/")
}

// IsLab reports whether a folder has the name of a lab.
func IsLab(folder string) bool { return labName.MatchString(folder) }

var labName = regexp.MustCompile(`^lab\d+-[^/]+$`)

// The package of a lab is labN-name. The packages below it, such as raftapi and
// rafttest, belong to the course.
var (
	labFrame   = regexp.MustCompile(`^distlabs/(?:.*/)?lab\d+-[^/.]+\.`)
	topFolder  = regexp.MustCompile(`^distlabs/(?:([^/]+)/|([^/.]+)\.)`)
	givenFrame = regexp.MustCompile(`^distlabs/(?:.*/)?lab\d+-[^/.]+/`)
	labFile    = regexp.MustCompile(`(?:^|/)lab\d+-[^/]+/[^/]+$`)
)

// MostCallers is the number of callers that are named for a line at which a goroutine waits.
const MostCallers = 3

// CalledFrom describes at most a number of callers, as an addition to a sentence. It returns "" if there are none.
func CalledFrom(callers []stack.Frame, most int) (text string) {
	for _, f := range callers[:min(most, len(callers))] {
		text += ", called from " + f.String()
	}
	return text
}
