// Package figures measures elections of the reference under the conditions of
// published measurements, compares the results, and draws the figures of the page
// raft-elections.md. It contains only tests. The first command runs a few
// elections with wide tolerances, and the second as many as were published:
//
//	go test ./solutions/lab4-raft/figures
//	go test ./solutions/lab4-raft/figures -run Figure -full -v
//
// Published numbers are marked with their source: [V] is printed in the paper or
// in the dissertation, [D] is read from the vector figure of the dissertation, and
// [C] is computed with a formula. The tolerances were chosen before the reference
// was measured. The results of the full run are in testdata: the tables, and the
// numbers from which the figures are drawn.
package figures
