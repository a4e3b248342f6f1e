// Package figures draws the figures of the handout, and measures their values with the reference. It consists of tests
// only. The first command checks a small part, the second takes minutes to measure everything, and the third redraws
// the figures:
//
//	go test ./solutions/lab3-chord/figures
//	go test ./solutions/lab3-chord/figures -run Figure -full -v
//	go test ./solutions/lab3-chord/figures -run Handout -update
//
// The results of the full run are in testdata.
package figures
