package handout

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPagesFollowTheOverviewTable(t *testing.T) {
	pages := map[string][]byte{
		"handouts/lab1-toy.md": []byte("Read [the notes](lab1-notes.md), then warm up with [1B](lab1-b.md).\n\n" +
			"| part |\n|---|\n| [1A](lab1-a.md) |\n| [1B](lab1-b.md#steps) |\n| [1C](lab1-dropped.md) |\n"),
		"handouts/lab1-a.md":     []byte("See [the proof](lab1-proof.md)."),
		"handouts/lab1-b.md":     []byte("# 1B"),
		"handouts/lab1-notes.md": []byte("# Notes"),
		"handouts/lab1-proof.md": []byte("# Proof"),
	}
	require.Equal(t, []string{
		"handouts/lab1-toy.md", "handouts/lab1-a.md", "handouts/lab1-b.md", "handouts/lab1-notes.md",
		"handouts/lab1-proof.md",
	}, PagesOf("lab1-toy", func(page string) []byte { return pages[page] }))
}
