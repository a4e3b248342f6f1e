package people

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompare(t *testing.T) {
	ada := Person{Name: "Ada Müller", Number: "11", Email: "ada@example.org", Canvas: "7"}
	for other, want := range map[Person]Likeness{
		{Name: "Mueller, Ada"}: Same,
		{Name: "Ada Müller", Number: "12", Email: "ada@example.org"}:             Same,
		{Name: "Ada King", Number: "011"}:                                        Same,
		{Name: "Ada King", Number: "12", Email: "king@example.org", Canvas: "7"}: Same,
		{Name: "Ada Müller", Number: "12"}:                                       Unclear,
		{Name: "Ben Li", Number: "11", Email: "ben@example.org"}:                 Unclear,
		{Name: "Ben Li", Number: "12", Email: "ada@example.org"}:                 Unclear,
		{Name: "Ben Li", Number: "7", Canvas: "11"}:                              Different,
	} {
		require.Equal(t, want, Compare(ada, other), other)
		require.Equal(t, want, Compare(other, ada), other)
	}
}

func TestCarryLinksNobodyTwice(t *testing.T) {
	old := []Person{{Name: "Kim", Number: "1"}, {Name: "Kim", Number: "2"}, {Name: "Lee", Login: "a"}, {Name: "Lee", Login: "b"}}
	now := []Person{{Name: "Kim", Number: "2"}, {Name: "Lee"}, {Name: "Kim Ny", Number: "1"}, {Name: "Zoe"}}
	require.Equal(t, []Link{{Same, 1}, {Unclear, 2}, {Same, 0}, {Different, -1}}, Carry(old, now))

	// Ben's mistyped number was Cleo's.
	now = []Person{{Name: "Ben", Number: "1"}, {Name: "Cleo", Number: "2"}}
	require.Equal(t, []Link{{Unclear, 0}, {Unclear, 0}}, Carry([]Person{{Name: "Ben", Number: "2"}}, now))
}

// A number in a column matches a folder with that name, but no number of another kind.
func TestNumbersOfOtherKinds(t *testing.T) {
	rows := []Row{{Name: "Ada", Number: "5", Canvas: "9"}, {Name: "Cleo", Canvas: "5"}}
	for _, author := range []Person{{Name: "Ada", Number: "5"}, {Name: "5", Number: "5"}, {Name: "9", Number: "9"}} {
		found := Assign(rows, []Team{{Names: []string{author.Number}, People: []Person{author}}})
		require.Equal(t, []int{0}, found[0], author)
		require.Empty(t, found[1], author)
	}
}
