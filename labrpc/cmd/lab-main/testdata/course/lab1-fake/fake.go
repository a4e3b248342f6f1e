// Package fake is a submission with many mistakes.
package fake

import "math/rand"

// A Table counts words.
type Table struct {
	words map[string]int
	last  string
}

// Put panics, because the map is nil.
func (t *Table) Put(word string) {
	t.words[word]++
}

// PutLater calls Put in a new goroutine.
func (t *Table) PutLater(word string) {
	go func() { t.Put(word) }()
}

// Remember is called by several goroutines, without a lock.
func (t *Table) Remember(word string) {
	t.last = word
}

// Wait never returns.
func (t *Table) Wait() {
	<-make(chan int)
}

var rolls int

// Dice uses global random numbers, and has a counter in a package-level variable.
func (t *Table) Dice() int {
	rolls++
	return rand.Intn(6)
}
