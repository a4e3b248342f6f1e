package chord

import (
	"crypto/sha1"

	"distlabs/lab3-chord/chordapi"
)

// Hash returns the identifier of a key or an address: the lowest bits of its SHA-1 sum.
// The parameter bits says how many.
func Hash(name string, bits int) chordapi.ID {
	return chordapi.FromSum(sha1.Sum([]byte(name))).Low(bits)
}

// Start returns the start of row i of the finger table of node n, for i from 1 to bits:
// n + 2^(i-1), modulo 2^bits. (Stoica et al. 2001, Table 1)
func Start(n chordapi.ID, i, bits int) chordapi.ID {
	return n.Plus(chordapi.PowerOfTwo(i - 1)).Low(bits)
}

// Between reports whether x is in the interval (a, b) of the ring, which excludes both
// ends. An interval may continue past the largest identifier to 0. (a, a) contains all
// identifiers except a.
func Between(x, a, b chordapi.ID) bool {
	if a.Compare(b) < 0 {
		return a.Compare(x) < 0 && x.Compare(b) < 0
	}
	return a.Compare(x) < 0 || x.Compare(b) < 0 // the interval contains 0, or a == b
}

// UpTo reports whether x is in the interval (a, b] of the ring, which excludes a and
// includes b. (a, a] contains all identifiers.
func UpTo(x, a, b chordapi.ID) bool {
	return x == b || Between(x, a, b)
}
