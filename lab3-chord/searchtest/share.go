package searchtest

import (
	"bytes"
	"strings"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// Songs returns a share that contains songs with these names. The name determines the
// contents, which are longer than two blocks.
func Songs(names ...string) chordapi.Share {
	share := chordapi.Share{Bandwidth: 512}
	for _, name := range names {
		data := contentOf(name)
		file := chordapi.File{Name: name, Size: int64(len(data)), Rate: 128 + 32*(len(name)%4)}
		share.Items = append(share.Items, chordapi.SharedFile{File: file, Data: data})
		share.Bandwidth += 64 * len(name)
	}
	return share
}

// contentOf returns the contents of a song.
func contentOf(name string) []byte {
	line := []byte(name + ", la la la\n")
	return bytes.Repeat(line, (2*chordapi.BlockSize+200)/len(line))
}

// matching returns the hits that a query must find in a node's share.
func matching(share chordapi.Share, owner labrpc.NodeID, query string) (hits []chordapi.Hit) {
	for _, file := range share.Files() {
		if matches(file.Name, query) {
			hits = append(hits, chordapi.Hit{File: file, Owner: owner, Bandwidth: share.Bandwidth})
		}
	}
	return hits
}

// matches reports whether a name contains all keywords of a query, in any case.
func matches(name, query string) bool {
	lowerName := strings.ToLower(name)
	keywords := strings.Fields(strings.ToLower(query))
	for _, word := range keywords {
		if !strings.Contains(lowerName, word) {
			return false
		}
	}
	return len(keywords) > 0
}
