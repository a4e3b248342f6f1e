// Package quiz generates questions about a student's program, to prepare for an oral exam. "lab quiz" prints them.
//
//	results, err := why.OpenResults("out/why/lab4-raft", hashOfProgram)
//	m := quiz.Maker{
//		Engine:   &why.Engine{Results: results, …},
//		Subjects: quiz.ReadSubjects(handout),
//		Rand:     rand.New(rand.NewPCG(1, 2)),
//	}
//	whole, err := m.Check(ctx) // runs the tests
//	questions := make(chan quiz.Question)
//	go m.Prepare(ctx, questions)
//	for q := range questions {
//		fmt.Println(q.Facts, q.Ask, q.Options)
//	}
//
// There is one kind of question: a public test reports a violation, and the student finds out which of four
// statements was left out. Experiments have shown that the same test does not report this without any of the
// others.
//
// The options do not reveal the answer, because each of the four could be the right one: each of them causes a
// violation that the others do not cause. The one that the question is about is drawn at random after the four
// have been selected.
package quiz
