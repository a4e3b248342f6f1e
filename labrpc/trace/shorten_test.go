package trace

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

func TestListsAreShortenedInTheMiddle(t *testing.T) {
	numbers := strings.Trim(fmt.Sprint(make([]int, 40)), "[]")
	for _, c := range []struct {
		text string
		max  int
		want string
	}{
		{"[1 2 3]", 7, "[1 2 3]"},
		{
			text: "{Term:3 Entries:[1 " + numbers + " 2] Commit:7}",
			max:  60,
			want: "{Term:3 Entries:[1 0 0 0 … 34 more … 0 0 0 2] Commit:7}",
		},
		{"{Term:3 Entries:[1 " + numbers + " 2] Commit:7}", 51, "{Term:3 Entries:[1 0 … 38 more … 0 2] Commit:7}"},
		{"[1 0 … 38 more … 0 2]", 22, "[1 … 40 more … 2]"},
		{`[{A:[1 2] B:"] x"} {A:[]} f(x, "y") {} {A:[3 4]}]`, 44, `[{A:[1 2] B:"] x"} … 3 more … {A:[3 4]}]`},
		{"map[1:[a b] 2:[c d] 3:[e f] 4:[g h]]", 35, "map[1:[a b] … 2 more … 4:[g h]]"},
		{"one text without a list", 15, "one text…list"},
		{strings.Repeat("é", 40), 20, "ééééé…ééé"},
		{"anything", 2, ""},
	} {
		require.Equal(t, c.want, shorten(c.text, c.max))
	}
}

func FuzzShorten(f *testing.F) {
	for _, s := range []string{
		"[1 2 3 4 5 6 7 8]", "]]) [", `["a b`, "[… 3 more … 4 5 6 7]", "[{( 1 2 3",
		"{a:[[1 2 3 4 5] [] 6 7 8 9]}",
	} {
		f.Add(s, 12)
	}
	f.Fuzz(func(t *testing.T, s string, max int) {
		short := shorten(s, max)
		if len(s) <= max {
			require.Equal(t, s, short)
			return
		}
		if max >= 0 {
			require.LessOrEqual(t, len(short), max)
		}
		if utf8.ValidString(s) {
			require.True(t, utf8.ValidString(short), "%q", short)
		}
	})
}
