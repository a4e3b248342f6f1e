package fields

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// changesBy describes what a function changes in an object, as the screen would.
func changesBy(object any, change func()) (texts []string) {
	options := &Options{Lab: "fields"}
	old := read(object, options, nil, 0)
	change()
	for _, c := range changes(old, read(object, options, nil, 0)) {
		if !c.IsTrivial {
			texts = append(texts, c.String())
		}
	}
	return texts
}

// Elements aren't added or removed just because a map or slice becomes too long to list, or short enough again.
func TestCrossingTheLimitOfElements(t *testing.T) {
	node := &struct {
		data map[int]int
		list []int
	}{data: make(map[int]int)}
	grow := func() {
		node.data[len(node.data)] = 1
		node.list = append(node.list, 1)
	}
	shrink := func() {
		delete(node.data, len(node.data)-1)
		node.list = node.list[1:]
	}
	for range mostElements {
		grow()
	}
	require.Equal(t, []string{"len(data) 32 → 33", "len(list) 32 → 33"}, changesBy(node, grow))
	require.Equal(t, []string{"len(data) 33 → 32", "len(list) 33 → 32"}, changesBy(node, shrink))
	require.Equal(t, []string{"data[31] 1 → none", "list[31] 1 → none"}, changesBy(node, shrink))
}

// The pages must learn that an element's last value is out of date.
func TestAnElementIsNoLongerShown(t *testing.T) {
	node := &struct{ list []int }{list: []int{7}}
	options := &Options{Lab: "fields"}
	old := read(node, options, nil, 0)
	node.list = make([]int, mostElements+1)
	require.Contains(t, changes(old, read(node, options, nil, 0)),
		Change{Field: "list[0]", Old: "7", New: notShown, IsTrivial: true})
}

// Otherwise a page would list the field twice: with its last value here, and with its present one in its own struct.
func TestAStructThatIsWatchedApartIsNoLongerShown(t *testing.T) {
	type inner struct{ count int }
	node := &struct{ own *inner }{&inner{count: 7}}
	options := &Options{Lab: "fields"}
	old := read(node, options, nil, 0)
	require.Contains(t, changes(old, read(node, options, []address{addressOf(node.own)}, 0)),
		Change{Field: "own.count", Old: "7", New: notShown, IsTrivial: true})
}

// A field isn't added or removed just because earlier fields fill the snapshot.
func TestCrossingTheLimitOfValues(t *testing.T) {
	node := &struct {
		tables [][mostElements][mostElements]int
		term   int
	}{term: 7}
	grow := func() { node.tables = make([][mostElements][mostElements]int, 2) }
	require.NotContains(t, changesBy(node, grow), "term 7 → none")
	require.NotContains(t, changesBy(node, func() { node.tables = nil }), "term = 7")
}
