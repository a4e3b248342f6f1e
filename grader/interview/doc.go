// Package interview writes questions for short oral exams: how does your program prevent this?
//
//	topics, err := interview.ReadTopics("solutions/lab4-raft/interview.md")
//	class := &interview.Class{Course: course, Lab: lab, Public: public, Topics: topics, ...}
//	sheets, err := class.Sheets(ctx, sources)
//	err = (&interview.Pages{Lab: lab, Sheets: sheets}).Write(dir)
//
// The staff write one or more questions for each part of a lab, with the answers. A student whose program passes
// the part is asked one of them, and answers it for their own program. For the examiner,
// experiments find the lines that the question is about: a test violates the rule without them.
//
//	topics.go    reads the staff's questions
//	runner.go    runs a program without a statement
//	search.go    finds the lines
//	class.go     prepares the questions for a class
//	pages.go     writes the pages
package interview
