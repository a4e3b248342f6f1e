package report

// An omission is a student whom a file for a platform leaves out. The student's grade there stays as it is.
type omission struct {
	Student  string // as the roster names the student
	Platform string // Moodle or Canvas
	File     string
	Reason   string
	Detail   string // may be ""
	Advice   string // how the staff can decide; Command continues it
	Command  string // may be ""
}
