package format

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

const (
	persian = "علی\u200cرضا"
	sinhala = "ශ්\u200dරී"
)

func TestPlain(t *testing.T) {
	for text, want := range map[string]string{
		persian:             persian,
		sinhala:             sinhala,
		"a\tb\nc":           "a b c",
		"\x1b[8m\u009b\r":   `\x1b[8m\u009b\r`,
		"a\u200bb\u202e\"é": `a\u200bb\u202e"é`,
		"M\xfcller \uFFFD":  `M\xfcller ` + "\uFFFD",
	} {
		require.Equal(t, want, Plain(text))
	}
	require.Equal(t, "a\n\tb\\x1b[2J\n", Lines("a\r\n\tb\x1b[2J\n"))
}

func TestQuotedTextReachesTheCommand(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("bash is not installed")
	}
	script, want := "printf '%s|'", ""
	for _, text := range []string{"", "ada", "o'cat $HOME `x`", persian, "a\u200b1", "\ta\n'\x1b'", "M\xfcller"} {
		script += " " + Plain(Quote(text))
		want += text + "|"
	}
	got, err := exec.Command(bash, "-c", script).Output()
	require.NoError(t, err)
	require.Equal(t, want, string(got))
}

func TestFromCell(t *testing.T) {
	for _, text := range []string{"", "ada", "=1+1", "%ada", "'t Hooft"} {
		require.Equal(t, text, FromCell(Cell(text)))
	}
}
