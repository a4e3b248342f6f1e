package doubt

// The kinds of doubts.
const (
	LateOnCanvas     Kind = "late-on-canvas"
	NoWorksheet      Kind = "no-worksheet"
	OldWorksheet     Kind = "old-worksheet"
	LateInMoodle     Kind = "late-in-moodle"
	UnreadTime       Kind = "unread-time"
	LateName         Kind = "late-name"
	EditedClone      Kind = "edited-clone"
	DayOnly          Kind = "day-only"
	DistantTime      Kind = "distant-time"
	EarlierTime      Kind = "earlier-time"
	UnreadExtension  Kind = "unread-extension"
	NoExtensions     Kind = "no-extensions"
	RosterExtension  Kind = "roster-extension"
	RosterCommit     Kind = "roster-commit"
	LooseFiles       Kind = "loose-files"
	DefaultGroup     Kind = "default-group"
	SeveralAttempts  Kind = "several-attempts"
	SharedRepository Kind = "shared-repository"
	OldOverride      Kind = "old-override"
	OldMark          Kind = "old-mark"
	DocumentTime     Kind = "document-time"
	LateWriteUp      Kind = "late-write-up"
)

const (
	extensions = "-extensions FILE"
	roster     = "-roster FILE"
	enterTime  = `in an -extensions file with the columns "student" and "handed in"`
)

// Meanings is the table of all kinds.
var Meanings = map[Kind]Meaning{
	LateOnCanvas: {
		Effect: OtherPenalty,
		Reason: "Canvas marks the upload as late, but doesn't export its time",
		Advice: "Look up the time in SpeedGrader, enter it " + enterTime,
		Flag:   extensions,
	},
	NoWorksheet: {
		Effect: OtherPenalty,
		Reason: "the upload may be late, and Moodle's export has no times",
		Advice: "Download this assignment's grading worksheet, use it as the roster",
		Flag:   roster,
	},
	OldWorksheet: {
		Effect: OtherPenalty,
		Reason: "the files have changed, but their time in the worksheet hasn't",
		Advice: "Download the grading worksheet again, use it as the roster",
		Flag:   roster,
	},
	LateInMoodle: {
		Effect: OtherPenalty,
		Reason: "the delay in Moodle's status gives another late penalty than the worksheet's time",
		Advice: "Check that Moodle's due date is the course's deadline. The worksheet is in your Moodle profile's time zone. " +
			"If that isn't the course's, convert the time, enter it " + enterTime,
		Flag: extensions,
	},
	UnreadTime: {
		Effect: OtherPenalty,
		Reason: "the submission's time in Gradescope's export can't be read",
		Advice: "Look up the time in Gradescope, enter it " + enterTime,
		Flag:   extensions,
	},
	LateName: {
		Effect: OtherPenalty,
		Reason: "the upload's name has a time after the deadline",
		Advice: "Check that time on your platform, enter it " + enterTime,
		Flag:   extensions,
	},
	EditedClone: {
		Effect: OtherPenalty,
		Reason: "the clone has uncommitted changes, so the time of the work is unknown",
		Advice: "Set the changes aside with git stash --include-untracked",
	},
	DayOnly: {
		Effect: OtherPenalty,
		Reason: `the late penalty depends on the time of day, which the "handed in" cell lacks`,
		Advice: "Add the time to that cell, as in 2026-11-30 22:10",
	},
	DistantTime: {
		Effect: OtherPenalty,
		Reason: `the "handed in" time is more than six months from the deadline`,
		Advice: "Correct the date, in the format 2026-11-30 22:10",
	},
	EarlierTime: {
		Effect: OtherPenalty,
		Reason: `the platform shows the upload as late, and the "handed in" time may belong to the previous assignment`,
		Advice: "Replace that time with the one for this assignment",
	},
	UnreadExtension: {
		Effect: OtherPenalty,
		Reason: "the student has an extension whose end can't be read",
		Advice: `Enter it in an -extensions file with the columns "student" and "deadline"`,
		Flag:   extensions,
	},
	NoExtensions: {
		Effect: OtherPenalty,
		Reason: "the submission is late, and Gradescope doesn't export extensions",
		Advice: `List this assignment's extensions in a file with the columns "student" and "deadline" ` +
			"(use an empty file if there are none)",
		Flag: extensions,
	},
	RosterExtension: {
		Effect: OtherPenalty,
		Reason: "the roster may give the student an extension in a column that the grader doesn't read",
		Advice: `Rename the column "deadline" and give each number a unit, as in "2 days", or else delete the column`,
	},
	RosterCommit: {
		Effect: OtherWork,
		Reason: "the roster names a commit, but only the -extensions file can force one",
		Advice: `Move it to an -extensions file with the columns "student" and "commit"`,
		Flag:   extensions,
	},
	LooseFiles: {
		Effect: MorePoints,
		Reason: "the upload lacks a file, and Canvas exports only the last attempt",
		Advice: "Look for an earlier attempt in Canvas's SpeedGrader. If it has the file, download that, " +
			"put its path in place of FILES",
	},
	DefaultGroup: {
		Effect: OtherWork,
		Reason: "Moodle gives all students without a group the same submission",
		Advice: `Ask these students whose work it is. Add a hand_in column to the roster, enter "none" for the others`,
		Flag:   roster,
	},
	SeveralAttempts: {
		Effect: OtherWork,
		Reason: "several submissions count as different students, but are named like one student's attempts",
		Advice: "Move all but the latest attempt out of the folder",
	},
	SharedRepository: {
		Effect: OtherWork,
		Reason: "the list of repositories has the same URL for several names",
		Advice: "If a URL is wrong, correct it. A pair needs only one line, such as \"ada URL\", and that line's name in " +
			"both students' hand_in cells in the roster, so delete the other line and move its clone out of the folder. " +
			"Then run grader fetch",
	},
	OldMark: {
		Effect: OtherWork,
		Reason: "a mark was given for files that the student has changed since",
		Advice: "Mark the new files, change the mark or its comment in your sheet",
	},
	DocumentTime: {
		Effect: OtherWork,
		Reason: "the history leaves open when a document was handed in",
		Advice: `Decide which commit counts, enter it in an -extensions file with the columns "student" and "commit"`,
		Flag:   extensions,
	},
	LateWriteUp: {
		Effect: OtherWork,
		Reason: "the student has a mark, and pushed a document later than the commit that counts",
		Advice: "If you marked that document, name it as the part's file in course.yaml so that its lateness counts",
	},
	OldOverride: {
		Effect: OtherWork,
		Reason: "an override was made for files that the student has changed since",
		Advice: "Decide whether the new files should get their own points. If so, note the test's name",
	},
}
