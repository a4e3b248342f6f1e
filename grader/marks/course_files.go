package marks

import "regexp"

var courseFile = regexp.MustCompile(`(^|/)(` +
	`(LICENSE|Makefile|README\.md|go\.mod|go\.sum|update|[^/]*_test\.go)$` +
	`|(handouts|labgob|labrpc|reference|site|update|schedules)/` +
	`|lab\d+-[^/]+/(\w+api|\w+test|internal|live)/)`)

// labOutput matches the files that the command lab writes to the folder out.
var labOutput = regexp.MustCompile(`(^|/)out/([^/]+/|[^/]+\.json$)`)

// IsCourseFile reports whether a file came with any release or was written by the command lab, wherever the student put
// the course. A stored result has only the file's path and the reason why it was left out.
func IsCourseFile(file LeftOut) bool {
	return courseFile.MatchString(file.Path) || labOutput.MatchString(file.Path) ||
		file.Why == "the course provides this file"
}
