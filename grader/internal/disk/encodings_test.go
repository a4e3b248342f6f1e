package disk

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

func TestOnlyAccentIsAtTheEndOfALongList(t *testing.T) {
	text := strings.Repeat("Bob Miller\r\n", 200) + "Zoë"
	utf16 := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	for _, e := range []encoding.Encoding{unicode.UTF8, unicode.UTF8BOM, utf16, charmap.Windows1252} {
		file, err := e.NewEncoder().Bytes([]byte(text))
		require.NoError(t, err)
		require.Equal(t, text, string(DecodeAny(file)), e)
		again, err := EncodeLike(file, []byte(text))
		require.NoError(t, err)
		require.Equal(t, file, again, e)
	}
}

func TestText(t *testing.T) {
	for _, text := range []string{"z\uFFFDhler", `Zoë,"<meta charset=koi8-r>"`} {
		got, err := DecodeText([]byte(text), "CSV")
		require.NoError(t, err)
		require.Equal(t, text, got)
	}
	for _, text := range []string{"a\rFran\x8dois", "a\r\n\xff\xfeb\x00", "a\nb\x00", "\ufeffa\n\xfc", "Zoë" + strings.Repeat(" ", 2000) + "\nM\xfcller"} {
		_, err := DecodeText([]byte(text), "CSV")
		require.ErrorContains(t, err, "line 2")
	}
}

func TestDoubt(t *testing.T) {
	for file, want := range map[string]string{
		"Ada,Zo\xeb":        `"Zoë"`,
		"Ada,Zo\x91":        `"Zo‘"`, // from a Mac
		"Ada,Zoë":           "",
		"Ada,Ben":           "",
		"Ada,1 \x96 2 \x80": "",
	} {
		doubt := EncodingDoubt([]byte(file), strings.Split(string(DecodeAny([]byte(file))), ","), "CSV")
		require.Contains(t, doubt, want)
		require.Equal(t, want == "", doubt == "", file)
	}
}

func TestOnlyStoredUTF16NeedsNoMark(t *testing.T) {
	for _, file := range []string{"Z\x00o\x00\xeb\x00", "\x00Z\x00o\x00\xeb"} {
		_, err := DecodeText([]byte(file), "CSV")
		require.Error(t, err)
		require.Equal(t, "Zoë", string(DecodeAny(MarkStored([]byte(file)))))
	}
}
