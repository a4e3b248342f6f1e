// Package interview writes questions for short oral exams: how does your program prevent this?
//
//	topics, err := interview.ReadTopics("solutions/lab4-raft/interview.md")
//	class := &interview.Class{Course: course, Lab: lab, Public: public, Topics: topics, ...}
//	sheets, err := class.Sheets(ctx, sources)
//	err = (&interview.Pages{Lab: lab, Sheets: sheets}).Write(dir)
//
// The staff writes one question for each part of a lab, with the answers. All students whose program passes
// the part are asked the same question, and each answers it for their own program. For the examiner,
// experiments find the lines that the question is about: a test violates the rule without them.
//
//	topics.go    reads the staff's questions
//	runner.go    runs a program without a statement
//	search.go    finds the lines
//	class.go     prepares the questions for a class
//	pages.go     writes the pages
package interview
