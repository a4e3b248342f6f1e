// Package racetest measures the properties of the simulated network on which
// students rely:
//
//   - The race detector finds the same races in virtual time as in real time.
//   - It reports no race in a program that has none.
//   - The same seed gives the same run.
//
// It contains only tests. The programs that they run are in testdata/racy. Each
// runs in its own processes. The following command prints the results as tables:
//
//	go test ./labrpc/testsupport/racetest -v
//
// By default there are few seeds. Flags set larger numbers:
//
//	go test ./labrpc/testsupport/racetest -v -timeout 1h -race.processes=10 -race.clean=1000 -race.same=200
package racetest
