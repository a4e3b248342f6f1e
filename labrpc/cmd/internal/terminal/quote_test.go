package terminal

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A quoted argument reaches the program unchanged. On Windows, cmd.exe and PowerShell only have double quotes
// in common.
func TestQuote(t *testing.T) {
	for _, c := range []struct{ arg, unix, windows string }{
		{"lab4-raft", `lab4-raft`, `lab4-raft`},
		{"", `''`, `""`},
		{"A|B", `'A|B'`, `"A|B"`},
		{`C:\Users\Ada\distlabs`, `'C:\Users\Ada\distlabs'`, `C:\Users\Ada\distlabs`},
		{`C:\Jörg Müller\`, `'C:\Jörg Müller\'`, `"C:\Jörg Müller\\"`},
		{`say "no"`, `'say "no"'`, `"say \"no\""`},
		{`a \"b`, `'a \"b'`, `"a \\\"b"`},
		{"it's", `'it'\''s'`, `"it's"`},
		{"^TestA$", `'^TestA$'`, `"^TestA$"`},
	} {
		require.Equal(t, c.unix, quoteFor("linux", c.arg))
		require.Equal(t, c.windows, quoteFor("windows", c.arg))
	}
}
