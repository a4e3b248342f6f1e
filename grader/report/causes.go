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
	return c == otherDeadline || c == unknownColumn || c == automaticZero || c == missedByClass
}

const (
	replace    = "-replace STUDENT"
	newRoster  = "-roster FILE"
	givePoints = "STUDENT TEST POINTS -reason REASON"
	orReplace  = ". To go ahead and upload 0 (or any points you awarded)"
)

var (
	noCause   = cause{} // the student is not left out
	unchanged = cause{reason: "the platform already shows the row"}

	unidentified = cause{
		flag:   newRoster,
		reason: "the student's participant number is unknown, and the number in the folder name may be a group's",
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
		advice: "Enter the submission's name in the roster's hand_in column, then grade again",
	}
	unreadable = cause{
		reason: "the submission could not be read, and the student may not be at fault",
		advice: "Fix the problem, then grade again",
	}
	pointsWithheld = cause{
		reason:  "the grader could not decide some of the points",
		advice:  "Grade again with -broken-again, or set the points yourself",
		command: givePoints,
	}
	unfinished = cause{reason: "grading was stopped early", advice: "Rerun the grade command"}
	onScale    = cause{
		flag:   newRoster,
		reason: "the assignment is graded on a scale, which the grader doesn't support",
		advice: `Set its grade type to "Point", then use a new worksheet as the roster (-roster)`,
	}
	frozen = cause{
		flag:   newRoster,
		reason: "the grade was overridden or locked in Moodle's gradebook",
		advice: `Clear the "Override" checkbox in "Single view", then use a new worksheet as the roster (-roster)`,
	}
	byHand  = cause{reason: "the grade was entered by hand, so it takes precedence", advice: "To replace it", command: replace}
	cleared = cause{
		reason: "the grade was cleared, either by hand or by a new attempt",
		advice: `If Moodle opened the attempt automatically, first set "Grant attempts" to "Manually". ` +
			"To upload the grade again",
		command: replace,
	}
	unexplained = cause{
		reason:  "the points have changed even though there are no new files or overrides",
		advice:  "Check the roster, the extensions and any -commit flags, then grade again. To confirm the new points",
		command: replace,
	}
	otherDeadline = cause{
		flag: "-deadline TIME",
		reason: "the platform shows that the submission is on time or still open, but the deadline in course.yaml " +
			"has passed",
		advice: "Compare the deadlines and the time zones. Then grade again with the correct -deadline, " +
			"or list these students in -extensions",
	}
	reopened = cause{
		reason:  "the attempt was reopened, so the earlier result counts until the student submits new files",
		advice:  "To upload it for the new attempt",
		command: replace,
	}
	newTime = cause{
		reason: "the platform shows a submission time that doesn't match the graded files",
		advice: `Grade a new export, or enter the time in the "handed in" column of the -extensions file. ` +
			"To upload the current points anyway",
		command: replace,
	}
	notExported = cause{
		reason:  "the student has submitted, but is not in the export",
		advice:  "Grade an export that includes this student" + orReplace,
		command: replace,
	}
	deadlineOpen = cause{
		reason:  "the student's deadline is not known",
		advice:  "Add the deadline to the -extensions file" + orReplace,
		command: replace,
	}
	notDue = cause{
		reason:  "nothing was submitted, but the student's deadline had not passed",
		advice:  "Grade a new export after that deadline" + orReplace,
		command: replace,
	}
	unowned = cause{
		reason:  "an unmatched submission may belong to this student",
		advice:  `Enter the submission's name (or "none") in the roster's hand_in column, then grade again` + orReplace,
		command: replace,
	}
	unenrolled = cause{
		reason:  "nothing was submitted, and the gradebook no longer lists the student",
		advice:  "To upload 0 anyway",
		command: replace,
	}
	absenceUnconfirmed = cause{
		reason: "no submission was found, but the report cannot rule out a submission or an extension",
		advice: "If the export includes every submission, rerun the grade command with -complete. " +
			"To give just this student a zero",
		command: replace,
	}
)
