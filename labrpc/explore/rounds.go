package explore

import "slices"

// Round is the name of an action that only marks a place in a test's script: the steps from here on may also fail on
// new nodes. A script that repeats a scenario marks each repetition, because a failure in the fortieth one would
// otherwise take too long to shorten. No scheduler offers the action, so a replay skips it.
const Round = "round"

func isRound(s Step) bool { return s.Kind == Act && s.Method == Round }

// lastRounds returns the steps of the last one, two or four rounds if they fail by themselves, or else all steps. The
// result has no marks.
func (s *Search) lastRounds(steps []Step, seed uint64) []Step {
	for _, last := range endingsOf(steps) {
		if t := s.try(Replay(last), seed); t.Fails && t.Rule == s.Rule {
			return last
		}
	}
	return slices.DeleteFunc(slices.Clone(steps), isRound)
}

// endingsOf returns the steps of the last one, two and four rounds without their marks, each beginning at time 0.
func endingsOf(steps []Step) (endings [][]Step) {
	var marks []int
	for i, step := range steps {
		if isRound(step) {
			marks = append(marks, i)
		}
	}
	for rounds := 1; rounds <= min(4, len(marks)); rounds *= 2 {
		first := marks[len(marks)-rounds]
		last := slices.DeleteFunc(slices.Clone(steps[first:]), isRound)
		for i := range last {
			last[i].At -= steps[first].At
		}
		if len(last) > 0 && len(last) < endless {
			endings = append(endings, last)
		}
	}
	return endings
}
