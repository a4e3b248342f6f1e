package browsertest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// After Reload and Navigate, the next command never reads the old document.
func TestLoad(t *testing.T) {
	file := filepath.Join(t.TempDir(), "page.html")
	write := func(text string) {
		require.NoError(t, os.WriteFile(file, []byte("<!DOCTYPE html><p>"+text+"</p><iframe srcdoc=x></iframe>"), 0o666))
	}
	write("a")
	p := Open(t).Open(t, FileURL(file, ""), 300, 300)
	require.Equal(t, "a", p.Text("p"))
	write("b")
	p.Navigate(FileURL(file, "#b"))
	require.Equal(t, "a", p.Text("p"), "only the fragment has changed")
	p.Reload()
	require.Equal(t, "b", p.Text("p"))
	p.Eval("setTimeout(() => location.reload(), 50)")
	write("c")
	p.Until(`document.querySelector("p")?.textContent === "c"`)
	write("d")
	p.Navigate(FileURL(file, ""))
	require.Equal(t, "d", p.Text("p"))
}

func TestAuditorFindsPaleText(t *testing.T) {
	auditor := NewAuditor(t)
	const page = `data:text/html,<html lang="en"><title>A page</title><p style="color: %s">A text</p>`
	b := Open(t)
	require.Contains(t, auditor.Serious(b.Open(t, fmt.Sprintf(page, "silver"), 400, 300)), "color-contrast")
	require.Empty(t, auditor.Serious(b.Open(t, fmt.Sprintf(page, "black"), 400, 300)))
}
