// Package decision stores and applies the staff's decisions about the results of a class:
//
//	override.go    the points of a test, for one student or for everybody
//	better.go      which of two results counts after the overrides
//	correction.go  a corrected copy of files that is graded in place of a student's own
//	roster.go      the students of the course, and the submission of each
//	disclose.go    what students may see of a result
//
// Overrides and corrections are stored in the folder of a report. Package report writes the pages, and applies the
// decisions to them.
package record
