package chord_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/searchtest"
	"distlabs/labrpc"
)

// words are the words in the names of a library.
var words = []string{"Love", "Me", "Do", "Help", "Girl", "Été", "Day", "Sun", "Here", "Comes"}

// library returns shares with a few songs each. Their names have three words.
func library(r *rand.Rand, peers int) (shares []chordapi.Share) {
	for range peers {
		var names []string
		for range r.IntN(4) {
			i := r.Perm(len(words))
			names = append(names, fmt.Sprintf("%s %s %s %d.mp3", words[i[0]], words[i[1]], words[i[2]], len(names)))
		}
		shares = append(shares, searchtest.Songs(names...))
	}
	return shares
}

// Forty peers share songs, one of them three hundred. For every word, in small or capital letters, a search must find
// all matching files with one message. The last query has eleven words, most of them the same.
func TestNapsterNamesEverybody3A(t *testing.T) {
	peers := library(rand.New(rand.NewPCG(3, 1)), 40)
	var live []string
	for i := range 300 {
		live = append(live, fmt.Sprintf("Love Me Do %d.mp3", i))
	}
	peers[20] = searchtest.Songs(live...)
	o := searchtest.Napster{Peers: peers, Wire: searchtest.Wire{Random: true}, RealTime: true}
	runNapster(t, o, func(h *searchtest.Hub) {
		for i, word := range words {
			h.Search(labrpc.NodeID(1+h.Rand().IntN(40)), strings.ToUpper(word))
			h.Search(labrpc.NodeID(1+h.Rand().IntN(40)), word+" "+words[(i+3)%len(words)])
		}
		h.Search(1, strings.Repeat("do ", 10)+"help")
	})
}
