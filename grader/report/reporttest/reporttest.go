// Package reporttest checks the pages of reports in tests.
package reporttest

import (
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"
)

// PagesBelow returns the pages of a report or a web site without the diagrams, which have their own tests.
func PagesBelow(t *testing.T, dir string) (pages []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		isDiagram := strings.Contains(path, "/traces/")
		if err == nil && filepath.Ext(path) == ".html" && !isDiagram {
			pages = append(pages, path)
		}
		return err
	}))
	require.NotEmpty(t, pages)
	return pages
}

// LinksLead requires that every page in a folder is valid HTML with unique ids, and that its
// links lead to existing files and ids.
func LinksLead(t *testing.T, dir string) {
	t.Helper()
	ids := make(map[string]map[string]bool) // by page
	type link struct{ page, to string }
	var links []link
	for _, page := range PagesBelow(t, dir) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		require.True(t, strings.HasPrefix(string(text), "<!doctype html>"), page)
		root, err := html.Parse(strings.NewReader(string(text)))
		require.NoError(t, err)
		ids[page] = make(map[string]bool)
		for node := range root.Descendants() {
			for _, a := range node.Attr {
				switch a.Key {
				case "id":
					require.False(t, ids[page][a.Val], "%s has the id %s twice", page, a.Val)
					ids[page][a.Val] = true
				case "href", "src":
					links = append(links, link{page, a.Val})
				}
			}
		}
	}
	for _, l := range links {
		if strings.HasPrefix(l.to, "data:image/") || strings.HasPrefix(l.to, "https://") {
			continue
		}
		address, err := url.Parse(l.to)
		require.NoError(t, err, "%s links to %s", l.page, l.to)
		file, place := address.Path, address.Fragment
		at := l.page
		if file != "" {
			at = filepath.Join(filepath.Dir(l.page), file)
		}
		info, err := os.Stat(at)
		require.NoError(t, err, "%s links to %s", l.page, l.to)
		require.True(t, info.Mode().IsRegular(), "%s links to %s", l.page, l.to)
		if place != "" {
			require.True(t, ids[at][place], "%s links to %s, which does not exist", l.page, l.to)
		}
	}
}
