package browsertest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// After Reload and Navigate, the next command never reads the old document.
func TestLoad(t *testing.T) {
	file := filepath.Join(t.TempDir(), "page.html")
	write := func(text string) {
		html := "<!DOCTYPE html><p>" + text + "</p><iframe srcdoc=x></iframe>"
		require.NoError(t, os.WriteFile(file, []byte(html), 0o666))
	}
	write("a")
	p := Open(t).Open(t, FileURL(file, ""), 300, 300)
	require.Equal(t, "a", p.Text("p"))
	write("b")
	p.Navigate(FileURL(file, "#b"))
	require.Equal(t, "a", p.Text("p"), "only the fragment has changed")
	p.Reload()
	require.Equal(t, "b", p.Text("p"))
	write("c")
	p.Eval("setTimeout(() => location.reload(), 50)")
	p.Until(`document.querySelector("p").textContent === "c"`)
	write("d")
	p.Navigate(FileURL(file, ""))
	require.Equal(t, "d", p.Text("p"))
}

// After a click on a link, the next command reads the whole new document, also if it arrives slowly.
func TestClickWaitsForTheNextPage(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprint(w, `<!DOCTYPE html><a href="/next">next</a> <a id="here" href="#here">here</a>`)
		if r.URL.Path == "/next" {
			w.(http.Flusher).Flush()
			time.Sleep(300 * time.Millisecond)
			fmt.Fprint(w, "<h1>Next</h1>")
		}
	}))
	t.Cleanup(server.Close)
	p := Open(t).Open(t, server.URL, 300, 300)
	p.Click("#here")
	require.Equal(t, "#here", p.Eval("location.hash"))
	p.Click("a")
	require.Equal(t, "Next", p.Text("h1"))
}

func TestUntilWaitsForAnElement(t *testing.T) {
	p := Open(t).Open(t, "about:blank", 300, 300)
	p.Eval(`setTimeout(() => document.body.innerHTML = "<h1>Late</h1>", 200)`)
	p.Until(`document.querySelector("h1").textContent === "Late"`)
}

func TestBlockedScriptsAndStylesAreNoticed(t *testing.T) {
	const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'">`
	b := Open(t)
	for page, isBlocked := range map[string]bool{
		policy + "<script>let a</script>":          true,
		policy + "<style>p { color: red }</style>": true,
		`<script src="missing.js"></script>`:       false,
		"<script>console.error('a')</script>":      false,
	} {
		file := filepath.Join(t.TempDir(), "page.html")
		require.NoError(t, os.WriteFile(file, []byte("<!DOCTYPE html>"+page), 0o666))
		p := b.Open(t, FileURL(file, ""), 300, 300)
		require.Equal(t, isBlocked, len(p.blocked) > 0, page)
		p.blocked = nil // otherwise this test would fail
	}
}

func TestAuditorFindsPaleText(t *testing.T) {
	auditor := NewAuditor(t)
	const page = `data:text/html,<html lang="en"><title>A page</title><p style="color: %s">A text</p>`
	b := Open(t)
	require.Contains(t, auditor.Serious(b.Open(t, fmt.Sprintf(page, "silver"), 400, 300)), "color-contrast")
	require.Empty(t, auditor.Serious(b.Open(t, fmt.Sprintf(page, "black"), 400, 300)))
}
