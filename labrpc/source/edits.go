package source

import (
	"go/ast"
	"go/token"
	"maps"
	"slices"
)

// edits are changes to the text of a file.
type edits struct {
	file    *ast.File
	text    []byte
	added   map[token.Pos]string    // the text that is inserted before a position
	removed map[token.Pos]token.Pos // the end of the text that is removed at a position; it is also a key of added
}

func newEdits(file *ast.File, text []byte) edits {
	return edits{
		file:    file,
		text:    text,
		added:   make(map[token.Pos]string),
		removed: make(map[token.Pos]token.Pos),
	}
}

// add inserts text at a position, after the text that was inserted there before.
func (e *edits) add(at token.Pos, text string) { e.added[at] += text }

// close inserts text at a position, before the text that was inserted there before. It is for the end of a node, which
// precedes the ends of the nodes around it.
func (e *edits) close(at token.Pos, text string) { e.added[at] = text + e.added[at] }

// replace replaces a part of the original text.
func (e *edits) replace(from, to token.Pos, by string) {
	e.add(from, by)
	e.removed[from] = to
}

// original returns a part of the text without changes.
func (e *edits) original(from, to token.Pos) []byte {
	return e.text[from-e.file.FileStart : to-e.file.FileStart]
}

// take returns a part of the text with its changes, including those at both ends, and removes these changes from e.
func (e *edits) take(from, to token.Pos) (changed []byte) {
	var places []token.Pos
	if int(to-from) < len(e.added) { // the work must not grow with the square of the file's size
		for at := from; at <= to; at++ {
			places = append(places, at)
		}
	} else {
		places = slices.Sorted(maps.Keys(e.added))
	}
	done := from
	for _, at := range places {
		if at < done || at > to {
			continue
		}
		changed = append(changed, e.original(done, at)...)
		changed = append(changed, e.added[at]...)
		done = max(at, e.removed[at])
		delete(e.added, at)
		delete(e.removed, at)
	}
	return append(changed, e.original(done, to)...)
}
