package journal

import (
	"bytes"
	"encoding/binary"
)

// diff appends to b how to make next from old. It is a list of pieces: the length of a
// literal text times two, plus 1 if another piece follows; the text; the position and
// length of a part of old.
//
// Nodes mostly append to an encoded list and change a few numbers near its beginning. So
// where the two differ, diff looks for text that appears a little later in old, and then
// for text further and further away.
func diff(b, old, next []byte) []byte {
	const (
		probe = 60  // the length of the text that is looked for; longer than names that each entry repeats
		extra = 512 // how much may have been inserted
	)
	from, at, literal := 0, 0, 0
	for {
		if n := common(old[from:], next[at:]); n > 0 {
			if at+n == len(next) {
				return piece(b, next[literal:at], from, n, 0)
			}
			b = piece(b, next[literal:at], from, n, 1)
			from, at = from+n, at+n
			literal = at
		}
		found := false
		for skip := 16; !found && from+skip+probe <= len(old) && at < len(next); skip *= 2 {
			part := next[at:min(len(next), at+skip+probe+extra)]
			if i := bytes.Index(part, old[from+skip:from+skip+probe]); i >= 0 {
				from = from + skip
				at = at + i
				found = true
			}
		}
		if !found {
			return piece(b, next[literal:], 0, 0, 0)
		}
	}
}

func piece(b, literal []byte, from, length int, more uint64) []byte {
	b = binary.AppendUvarint(b, uint64(len(literal))<<1|more)
	b = append(b, literal...)
	b = binary.AppendUvarint(b, uint64(from))
	return binary.AppendUvarint(b, uint64(length))
}

// common returns the length of the common beginning of x and y.
func common(x, y []byte) int {
	n, limit := 0, min(len(x), len(y))
	for step := 4096; step > 0; step /= 8 {
		for n+step <= limit && bytes.Equal(x[n:n+step], y[n:n+step]) {
			n += step
		}
	}
	return n
}

// A patched text is one to which differences are applied.
type patched struct {
	text []byte
	next []byte // the new text; text and next swap their memory, which is faster with long texts
	same bool   // the new text is the same
}

// patch reads differences from the beginning of b, and returns the rest of b. The new text
// replaces the old one when accept is called.
func (p *patched) patch(b []byte) (rest []byte, ok bool) {
	bad := false
	number := func() uint64 {
		x, n := binary.Uvarint(b)
		if n <= 0 {
			bad = true
			return 0
		}
		b = b[n:]
		return x
	}
	p.next, p.same = p.next[:0], false
	for more := true; more; {
		x := number()
		more = x&1 == 1
		literal := x >> 1
		if literal > uint64(len(b)) {
			return nil, false
		}
		p.next = append(p.next, b[:literal]...)
		b = b[literal:]
		from, length := number(), number()
		if bad || from > uint64(len(p.text)) || length > uint64(len(p.text))-from {
			return nil, false
		}
		if !more && len(p.next) == 0 && length == uint64(len(p.text)) {
			p.same = true
			break
		}
		p.next = append(p.next, p.text[from:from+length]...)
	}
	return b, true
}

func (p *patched) accept() {
	if !p.same {
		p.text, p.next = p.next, p.text
	}
}
