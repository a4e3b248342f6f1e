// Package record defines and stores everything that the grades of a class depend on, in the folder of its report: the
// results, the inputs of the grading, and the staff's decisions. Package review works out from these which grades are final.
//
// A [Record] holds the inputs: the students, each student's submission, its time and deadline, and the entries in the
// platform's gradebook. Only a grading matches students to submissions and reads times. All other commands use the
// record, so editing, moving or deleting an input file changes no grade:
//
//	update := inputs.Update(earlier, lab, grades)   // grade and regrade
//	update := rec.With(roster, lab, grades, dates)  // all other commands, after [Read]
//
// The record also stores the [Basis] of each student's points, so that [Record.Compare] can find the cause of a change.
//
// [ReadGrades] reads the results. The staff can change one with an [Override], which sets the points of a test, or with a
// [Correction], which is graded in place of the student's own files. [ApplyOverrides] applies the former to a result.
package record
