package handouts

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ours returns a page without the sections that an instructor has added.
func ours(t *testing.T, file string) string {
	return withoutAdded(file, read(t, file), read(t, "testdata/anchors.txt"))
}

// notInAnchor matches what the anchor of a heading leaves out.
var notInAnchor = regexp.MustCompile(` *<!--.*?-->|[^a-z0-9 -]`)

// withoutAdded returns a page without the sections of the second level that are neither parts nor in the list of
// anchors. If the list does not name the page, it returns all of it.
func withoutAdded(file, page, anchors string) string {
	anchors = "\n" + anchors
	if !strings.Contains(anchors, "\n"+file+"#") {
		return page
	}
	var kept strings.Builder
	added := false
	for line := range strings.Lines(page) {
		if title, ok := strings.CutPrefix(line, "## "); ok {
			anchor := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(title), ""), " ", "-")
			added = !strings.Contains(anchors, "\n"+file+"#"+anchor+"\n") && !partHeading.MatchString(line)
		}
		if !added {
			kept.WriteString(line)
		}
	}
	return kept.String()
}

func TestSectionsOfAnInstructorAreSkipped(t *testing.T) {
	const (
		anchors = "lab.md#lab\nlab.md#whats-next\n"
		first   = "# Lab\n\n## 6C: a new part\n\nText.\n\n"
		added   = "## Our rules\n\n### Late work\n\n| `Late` | Do not be late. |\n\n"
		last    = "## What's next?\n\nText.\n"
	)
	require.Equal(t, first+last, withoutAdded("lab.md", first+added+last, anchors))
	require.Equal(t, first+added, withoutAdded("new.md", first+added, anchors))
}
