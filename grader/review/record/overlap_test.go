package record

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"distlabs/grader/people"
)

func TestOverlap(t *testing.T) {
	type roster = []people.Person
	anonymous := roster{{Name: "Participant 1", Moodle: "1"}, {Name: "Participant 2", Moodle: "2"}}
	named := roster{{Name: "Ada Adler", Moodle: "1"}, {Name: "Ben Brook", Moodle: "2"}}
	namesakes := roster{{Name: "Kim Lee"}, {Name: "Kim Lee"}}
	for name, tc := range map[string]struct {
		was, now roster
		want     Overlap
	}{
		"anonymous":          {anonymous, anonymous, MostlySame},
		"revealed":           {anonymous, named, MostlySame},
		"namesakes":          {namesakes, namesakes, MostlySame},
		"shrunk":             {named, named[:1], MostlySame},
		"another assignment": {anonymous, roster{{Name: "Participant 3", Moodle: "3"}}, Incomparable},
		"reused numbers":     {named, roster{{Name: "Dan Dunn", Moodle: "1"}, {Name: "Fay Ford", Moodle: "2"}}, MostlyReplaced},
		"new logins":         {roster{{Name: "Ada Adler", Login: "ada"}}, roster{{Name: "Ada Adler", Login: "aa"}}, Incomparable},
	} {
		assert.Equal(t, tc.want, overlapOf(tc.was, tc.now), name)
	}
}
