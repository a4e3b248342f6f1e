package people

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each line has names that a person reads as equal.
var alikeNames = [][]string{
	{"Conor O'Brien", "Conor O’Brien", "CONOR O`BRIEN", "O'Brien, Conor",
		"Conor OBrien", "Conor O Brien", "Conor O´Brien"},
	{"Mei Lin", "Mei \u200bLin", "Mei\u00a0Lin", "\u2060Mei Lin\ufeff", "Me\u00adi Lin"},
	{"Jo Smith", "Jo Smith (she/her)", "Smith, Jo (she/her)", "Jo Smith [SHE / HER]", "jo_smith"},
	{"Max Müller", "Max Mueller", "MÜLLER, Max", "Max Mu\u0308ller"},
	{"Max Müller", "Max Muller"},
	{"Jörg Müller", "Joerg Müller", "Jörg Mueller"},
	{"Ayşe Işık", "AYŞE IŞIK", "Ayse Isik", "IŞIK, Ayşe"},
	{"İbrahim Çelik", "IBRAHIM CELIK", "ibrahim çelik", "i\u0307brahi\u0307m Çelik"},
	{"Jean-Luc Du Pré", "Jean Luc du Pre", "JeanLuc Du Pré"},
	{"Min-jun Kim", "Minjun Kim", "KIM, Min-jun"},
	{"Łukasz Żak", "Lukasz Zak"},
	{"Søren Ærø", "Soeren Aeroe", "Soren Aero"},
	{"Nguyễn Văn Hà", "Nguyen Van Ha", "NGUYỄN VĂN HÀ"},
	{"Ana María López-García", "Ana Maria Lopez Garcia", "López García, Ana María"},
	{"Robert \"Bob\" Smith", "Robert Smith", "Robert “Bob” Smith"},
	{"Γιώργος Παπαδόπουλος", "ΓΙΩΡΓΟΣ ΠΑΠΑΔΟΠΟΥΛΟΣ"},
	{"Семён Королёв", "Семен Королев"},
	{"李 小明", "李小明", "李，小明", "李小明（班长）"},
	{"김 민준", "김민준"},
	{"कमला शर्मा", "कमला  शर्मा (she/her)"},
	{"Ｌｉ Ｗｅｉ", "Li Wei"},
	{"أحمد علي", "احمد علي", "احمد علی"},
}

// Each line has names of different people.
var otherNames = [][]string{
	{"Nguyễn Thị Hà", "Nguyễn Thị Hạ", "Nguyễn Thị Hả"},
	{"Ana Li", "An Ali", "Li Ana"},
	{"joana", "joan.a", "joan-a", "jo-ana"},
	{"an-ali@example.org", "anali@example.org"},
	{"an-ali ray", "ana-li ray"},
	{"Thomas Martin", "Martin Thomas", "Martin, Thomas A."},
	{"John Smith", "John A. Smith", "John Smith Jr.", "John B. Smith"},
	{"Wei Li (Kevin)", "Wei Li (Tony)", `Wei "Ann" Li`},
	{"Team 1-2", "Team 12", "Team 1 2"},
	{"Kim Lee (1001)", "Kim Lee (1002)", "Kim Lee"},
	{"कमल शर्मा", "कमला शर्मा", "कमली शर्मा"},
	{"さとう はな", "さとう ばな"},
	{"김민준", "김민중"},
	{"محمد علي", "محمود علي"},
	{"Андрей Ким", "Андреи Ким"},
	{"María Peña", "María Piña"},
	{"(Ada)", "(Grace)", "--", "’ ’", ""},
}

func TestSpellings(t *testing.T) {
	for _, names := range alikeNames {
		for _, name := range names {
			a, b := spell(names[0]), spell(name)
			require.True(t, a.alike(b) && b.alike(a), "%q and %q: %q and %q",
				names[0], name, string(a.text), string(b.text))
			require.Equal(t, a.key(), b.key(), "%q and %q", names[0], name)
		}
	}
	for _, names := range otherNames {
		for i, a := range names {
			for _, b := range names[:i] {
				require.False(t, spell(a).alike(spell(b)) || spell(b).alike(spell(a)), "%q and %q", a, b)
			}
		}
	}
	long := spell(strings.Repeat("ä-", 2000) + " b")
	require.False(t, long.alike(spell(strings.Repeat("ae", 1999)+" b")))
}
