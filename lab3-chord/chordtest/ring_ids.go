package chordtest

import (
	"cmp"
	"fmt"
	"strings"

	"distlabs/lab3-chord/chordapi"
)

// ExpectHash fails the test unless hash returns the lowest bits of the SHA-1 sum.
func (c *Ring) ExpectHash(hash func(name string, bits int) chordapi.ID, name string, bits int) {
	if got, want := hash(name, bits), hashOf(name, bits); got != want {
		c.Failf(HashIsSHA1, "Hash(%q, %d) returned %s, not %s", name, bits, allOf(got), allOf(want))
	}
}

// allOf formats an identifier with all its digits.
func allOf(x chordapi.ID) string {
	if x.Hi == 0 && x.Mid == 0 {
		return x.String()
	}
	return fmt.Sprintf("%08x%016x%016x", x.Hi, x.Mid, x.Lo)
}

// ExpectStarts fails the test unless start returns the correct start of each row of a
// finger table.
func (c *Ring) ExpectStarts(start func(n chordapi.ID, i, bits int) chordapi.ID, n chordapi.ID, bits int) {
	t := truth{bits: bits}
	for i := 1; i <= bits; i++ {
		if got, want := start(n, i, bits), t.start(n, i); got != want {
			c.Failf(FingerTable, "Start(%s, %d, %d) returned %s, not %s, which is %s + 2^%d modulo 2^%d",
				allOf(n), i, bits, allOf(got), allOf(want), allOf(n), i-1, bits)
		}
	}
}

// ExpectInterval fails the test unless in returns the correct results for all x, a and b
// on a ring of eight identifiers. It determines them by walking from a to b, and begins
// with the shortest intervals.
func (c *Ring) ExpectInterval(name string, in func(x, a, b chordapi.ID) bool, withEnd bool) {
	const size = 8
	for length := range uint64(size) {
		for a := range uint64(size) {
			b := (a + length + 1) % size
			inside := make(map[uint64]bool)
			var list []string
			for x := (a + 1) % size; x != b; x = (x + 1) % size {
				inside[x] = true
				list = append(list, fmt.Sprint(x))
			}
			end := ")"
			inside[b] = withEnd
			if withEnd {
				list = append(list, fmt.Sprint(b))
				end = "]"
			}
			for x := range uint64(size) {
				if in(chordapi.ID{Lo: x}, chordapi.ID{Lo: a}, chordapi.ID{Lo: b}) != inside[x] {
					c.Failf(IntervalsWrap,
						"%s(%d, %d, %d) returned %t, not %t: with m = 3, the interval (%d, %d%s contains %s",
						name, x, a, b, !inside[x], inside[x], a, b, end,
						cmp.Or(strings.Join(list, ", "), "no identifier"))
				}
			}
		}
	}
}
