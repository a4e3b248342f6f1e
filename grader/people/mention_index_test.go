package people

import (
	"testing"

	"github.com/stretchr/testify/require"
)

var class = []Mentioned{
	0: {Name: "Quill, Ada (she/her)", IDs: []string{"0051234", "aquill", "a.q@example.org"}},
	1: {Name: "Ada Quill Ross", IDs: []string{"20270301", "aquill2"}},
	2: {Name: "Kim Lee", IDs: []string{"12"}, Submission: "12"},
	3: {Name: "Kim Lee", IDs: []string{"88123.0"}},
	4: {Name: "Jörg Weiß", IDs: []string{"raft"}},
	5: {Name: "林涛"},
	6: {Name: "İpek Mueller"},
}

func TestMentions(t *testing.T) {
	index := NewMentions(class, nil)
	for name, want := range map[string][]int{
		"s51234lab1":          {0},
		"AdaQuillLab1":        {0},
		"lab 1 - QUILL ADA":   {0},
		"a.q-v2":              {0},
		"aquill (2)":          {0},
		"aquill2 (1)":         {1},
		"Ada_Quill_Ross_lab1": {1},
		"kim-lee-lab1":        {2, 3},
		"88123 Kim Lee":       {3},
		"12 (1)":              {2},
		"51234_joerg_weiss":   {0, 4},
		"Jo\u0308rg Weiss 1":  {4},
		"林涛实验一":               {5},
		"ipek müller 1":       {6},
		"lab 12":              nil,
		"2027-03-01":          nil,
		"512345":              nil,
		"draft by Ada":        nil,
		"":                    nil,
	} {
		require.Equal(t, want, index.In(name), name)
	}
}

func TestCommonWordsDoNotCount(t *testing.T) {
	require.Equal(t, []int{0, 4}, NewMentions(class, nil).In("aquill-raft"))
	require.Equal(t, []int{0}, NewMentions(class, []string{"aquill-raft", "b-raft", "c-raft", "d-raft", "e"}).In("aquill-raft"))
	copies := []string{"aquill", "aquill(2)", "aquill(3)", "aquill(4)", "b"}
	require.Equal(t, []int{0}, NewMentions(class, copies).In("aquill(4)"), "numbered copies count once")
}

func TestPartOfAName(t *testing.T) {
	require.Equal(t, []int{4}, NewMentions(class, nil).PartlyIn("Ada Quill and Jorg", []int{0}))
}
