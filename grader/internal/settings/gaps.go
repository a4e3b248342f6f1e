package settings

import (
	"fmt"

	"distlabs/grader/marks"
)

// Gaps returns a sentence for each part of a lab that builds on a part which students need not write. labs is the
// result of [Course.Apply].
func Gaps(lab *marks.Lab, labs []marks.Lab) (sentences []string) {
	bonus := make(map[string]bool) // of the parts in use
	for _, other := range labs {
		for _, part := range other.Parts {
			bonus[part.Name] = part.Bonus
		}
	}
	for _, part := range lab.Parts {
		for _, on := range part.On {
			switch isBonus, used := bonus[on]; {
			case !used:
				sentences = append(sentences, fmt.Sprintf("%s builds on %s, which is not in %s: "+
					"students must write %[2]s without its tests and its section of the handout", part.Name, on, File))
			case isBonus && !part.Bonus:
				sentences = append(sentences, fmt.Sprintf("%s is required, but builds on the bonus part %s",
					part.Name, on))
			}
		}
	}
	return sentences
}
