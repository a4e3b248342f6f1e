package chordapi

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math/bits"
	"strconv"

	"distlabs/labrpc"
)

// MaxBits is the maximum length of an identifier, and the length of a SHA-1 sum.
const MaxBits = 160

// An ID is the number Hi·2^128 + Mid·2^64 + Lo. With identifiers of m bits, it is less
// than 2^m. IDs can be compared with ==.
type ID struct {
	Hi      uint32
	Mid, Lo uint64
}

// FromSum returns a SHA-1 sum as a number. Its first byte is the most significant.
func FromSum(sum [20]byte) ID {
	return ID{
		Hi:  binary.BigEndian.Uint32(sum[:4]),
		Mid: binary.BigEndian.Uint64(sum[4:12]),
		Lo:  binary.BigEndian.Uint64(sum[12:]),
	}
}

// PowerOfTwo returns 2^i, for i from 0 to 159.
func PowerOfTwo(i int) ID {
	switch {
	case i < 64:
		return ID{Lo: 1 << i}
	case i < 128:
		return ID{Mid: 1 << (i - 64)}
	}
	return ID{Hi: 1 << (i - 128)}
}

// Low returns the lowest m bits of x, which is x modulo 2^m.
func (x ID) Low(m int) ID {
	switch {
	case m >= MaxBits:
		return x
	case m >= 128:
		x.Hi &= 1<<(m-128) - 1
	case m >= 64:
		x.Hi = 0
		x.Mid &= 1<<(m-64) - 1
	default:
		x.Hi = 0
		x.Mid = 0
		x.Lo &= 1<<m - 1
	}
	return x
}

// Plus returns x+y modulo 2^160.
func (x ID) Plus(y ID) ID {
	lo, carry := bits.Add64(x.Lo, y.Lo, 0)
	mid, carry := bits.Add64(x.Mid, y.Mid, carry)
	return ID{Hi: x.Hi + y.Hi + uint32(carry), Mid: mid, Lo: lo}
}

// Compare returns a negative number if x < y, a positive number if x > y, and zero if
// x == y.
func (x ID) Compare(y ID) int {
	return cmp.Or(cmp.Compare(x.Hi, y.Hi), cmp.Compare(x.Mid, y.Mid), cmp.Compare(x.Lo, y.Lo))
}

// String returns the number in decimal if it is less than 2^64, and otherwise the first
// 8 of its 40 hexadecimal digits. Different identifiers can have the same text.
func (x ID) String() string {
	if x.Hi == 0 && x.Mid == 0 {
		return strconv.FormatUint(x.Lo, 10)
	}
	return fmt.Sprintf("%08x…", x.Hi)
}

// Address returns the address of a node as text. The hash of the address is the node's
// identifier.
func Address(machine labrpc.NodeID) string {
	return fmt.Sprintf("10.%d.%d.%d", machine>>16&255, machine>>8&255, machine&255)
}

// A Contact consists of a node's identifier and its number in the network.
type Contact struct {
	ID      ID
	Machine labrpc.NodeID
}

func (c Contact) String() string { return c.ID.String() }
