package people

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUploadNames(t *testing.T) {
	absent := []Person{{Name: "Brook, Ben"}}
	for _, tc := range []struct {
		owner       string
		own, groups []string
	}{
		{"Adler, Ada", []string{"adlerada", "adaadler", "adleradamarie", "adleraddy", "a17"},
			[]string{"labpair1", "theraftsmen", "teamadler", "adlerbrook", "ada_and_ben"}},
		{"Müller, Jürgen", []string{"müllerjürgen", "mullerjurgen", "muellerjuergen", "mllerjrgen"}, []string{"gruppea"}},
		{"Mueller, Juergen", []string{"müllerjürgen"}, nil},
		{"Weiß, Søren", []string{"weisssoren", "weisren", "weißsøren"}, nil},
		{"Lê, Đức", []string{"leduc", "lc", "lêđức"}, []string{"labpair1"}},
		{"Yıldız, İpek", []string{"yildizipek", "yldzpek"}, nil},
		{"Mary O'Neil-Smith Jr. (she/her)", []string{"oneilsmithmary"}, []string{"quorum"}},
		{"王, 伟", []string{"王伟", "wangwei", "user7001"}, []string{"group2", "第一组"}},
		{"Wang, Wei", []string{"王伟"}, nil},
		{"Иванов, Андрей", []string{"ивановандрей", "ivanovandrei"}, []string{"команда"}},
		{"김, 민준", []string{"김민준", "kimminjun"}, nil},
		{"Student 12", []string{"12student", "student12"}, nil},
	} {
		owner := Person{Name: tc.owner, Login: "a17", Canvas: "7001"}
		for _, upload := range tc.own {
			assert.False(t, IsUnlikeOwner(upload, owner, absent), upload)
		}
		for _, upload := range tc.groups {
			assert.True(t, IsUnlikeOwner(upload, owner, absent), upload)
		}
	}
}
