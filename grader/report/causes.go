package report

// A cause is the reason why the file for a platform leaves out a student. The function decide selects it.
type cause struct {
	reason, advice string
	command        string // the arguments of override, or ""; with replace, Report.Replace removes the cause
	flag           string // without a command: the flag to add to the grade command, or ""
}

// isListed reports whether the staff must be told that the student is left out.
func (c cause) isListed() bool { return c != noCause && c != unchanged }

// isFact reports whether the staff need not decide anything about the student.
func (c cause) isFact() bool {
	return c == byHand || c == reopened || c == notDue || c == unenrolled || c == notInCanvas || c == stillWorking
}

// isOneDecision reports whether one command settles the cause for all students.
func (c cause) isOneDecision() bool {
	return c == otherDeadline || c == unknownColumn || c == automaticZero
}

const (
	replace    = "-replace STUDENT"
	newRoster  = "-roster FILE"
	givePoints = "STUDENT TEST POINTS -reason REASON"
	orReplace  = ". To upload 0, or the points that you have given, anyway"
)

var (
	noCause   = cause{} // the student is not left out
	unchanged = cause{reason: "the platform already shows the row"}

	unidentified = cause{
		flag:   newRoster,
		reason: "the participant number is not known, and a folder's number may belong to a group",
		advice: "Use Moodle's grading worksheet as the roster (-roster)",
	}
	notInCanvas = cause{
		flag:   newRoster,
		reason: "Canvas's gradebook doesn't list this student",
		advice: "If the student is enrolled, export the whole gradebook, name their submission in a hand_in column, " +
			"and grade again",
	}
	unknownColumn = cause{
		flag:   "-column TITLE",
		reason: "the lab's column in the gradebook could not be identified",
		advice: "If the assignment doesn't exist yet, create it and export the gradebook again. " +
			"Otherwise, grade again with its title in -column",
	}
	automaticZero = cause{
		reason: "Canvas shows a 0 that may come from its missing-submission policy",
		advice: "If a zero is deliberate, first confirm it with override -zeros keep STUDENT. " +
			"To replace the remaining zeros",
		command: "-zeros replace",
	}
	unclear = cause{
		flag:   newRoster,
		reason: "it is not clear which submission is the student's",
		advice: "Name it in the column hand_in of the roster, and grade again",
	}
	unreadable = cause{
		reason: "the submission could not be read, and the student may not be at fault",
		advice: "Remove the cause, and grade again",
	}
	pointsWithheld = cause{
		reason:  "the grader could not decide about some points",
		advice:  "Grade again with -broken-again, or decide",
		command: givePoints,
	}
	unfinished = cause{reason: "the grading was stopped", advice: "Repeat the grade command"}
	onScale    = cause{
		flag:   newRoster,
		reason: "the assignment has a scale, and scales are not supported",
		advice: `Set its type of grade to "Point", and use a new worksheet as the roster (-roster)`,
	}
	frozen = cause{
		flag:   newRoster,
		reason: "the grade was overridden or locked in Moodle's gradebook",
		advice: `Clear the checkbox "Override" in "Single view", and use a new worksheet as the roster (-roster)`,
	}
	byHand  = cause{reason: "the grade was entered by hand, and counts as it stands", advice: "To replace it", command: replace}
	cleared = cause{
		reason: "the grade was cleared, by hand or by a new attempt",
		advice: `If Moodle has opened the attempt itself, first set "Grant attempts" to "Manually". ` +
			"To upload the grade again",
		command: replace,
	}
	unexplained = cause{
		reason:  "the points have changed without new files or a decision",
		advice:  "Check the roster, the extensions and the flags -commit, and grade again. To confirm the new points",
		command: replace,
	}
	otherDeadline = cause{
		flag: "-deadline TIME",
		reason: "the platform shows that the submission is on time or still open, but the deadline in course.yaml " +
			"has passed",
		advice: "Compare the deadlines and the time zones. Then grade again with the right one in -deadline, " +
			"or list these students in -extensions",
	}
	reopened = cause{
		reason:  "the attempt was reopened, and the earlier result counts until there are new files",
		advice:  "To upload it for the new attempt",
		command: replace,
	}
	newTime = cause{
		reason: "the platform shows a time of submission that does not belong to the graded files",
		advice: "Grade a new export, or set the time in the column handed in of -extensions. " +
			"To upload the present points anyway",
		command: replace,
	}
	notExported = cause{
		reason:  "the student has submitted, but is not in the export",
		advice:  "Grade an export with this student" + orReplace,
		command: replace,
	}
	deadlineOpen = cause{
		reason:  "the student's deadline is not known",
		advice:  "Write it into the list of extensions" + orReplace,
		command: replace,
	}
	notDue = cause{
		reason:  "nothing was submitted, but the student's deadline had not passed",
		advice:  "Grade a new export after it" + orReplace,
		command: replace,
	}
	unowned = cause{
		reason:  "a submission that belongs to nobody on the roster may be the student's",
		advice:  "Write the name of the student's submission, or none, into the column hand_in, and grade again" + orReplace,
		command: replace,
	}
	unenrolled = cause{
		reason:  "nothing was submitted, and the gradebook no longer lists the student",
		advice:  "To upload 0 anyway",
		command: replace,
	}
	absenceUnconfirmed = cause{
		reason: "no submission was found, but the report cannot rule out a submission or an extension",
		advice: "If the export has all submissions, repeat the grade command with -complete. " +
			"To give only this student 0",
		command: replace,
	}
)
