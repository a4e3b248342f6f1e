package required

import "distlabs/labgob/wire"

// A gob stream is a sequence of messages, each of which begins with its length and the number of a type. A negative
// number defines that type. The first positive one is the type of the value. See the documentation of encoding/gob.

// The kinds of definition that a layout needs.
const (
	arrayDefinition = 1 + iota
	sliceDefinition
	structDefinition
)

// A reference is a type's number, with the name of that type or of a field.
type reference struct {
	name   string
	number int64
}

// A definition describes a struct, or the elements of a list.
type definition struct {
	name    string
	fields  []reference
	element int64 // 0 in a struct
}

// layoutOfStream returns the layout of a stream's first value, or nil if that isn't a struct.
func layoutOfStream(stream []byte) *layout {
	types := make(map[int64]definition)
	for in := (cursor{stream}); len(in.rest) > 0; {
		message := cursor{in.bytes()}
		number := message.int()
		if number >= 0 {
			if types[number].element != 0 {
				return nil
			}
			return layoutOfNumber(types, number, 0)
		}
		if d, ok := message.definition(); ok {
			types[-number] = d
		}
	}
	return nil
}

func layoutOfNumber(types map[int64]definition, number int64, depth int) *layout {
	d, isDefined := types[number]
	switch {
	case !isDefined || depth == mostDepth:
		return nil
	case d.element != 0:
		return layoutOfNumber(types, d.element, depth+1)
	}
	l := &layout{name: d.name, fields: make(map[string]*layout)}
	for _, f := range d.fields {
		l.fields[f.name] = layoutOfNumber(types, f.number, depth+1)
	}
	return l
}

// A cursor reads a stream. After the end, or after an error, it reads zeros.
type cursor struct{ rest []byte }

func (c *cursor) uint() uint64 {
	x, next := wire.ReadUint(c.rest, 0)
	if next < 0 {
		next = len(c.rest)
	}
	c.rest = c.rest[next:]
	return x
}

func (c *cursor) int() int64 {
	x := c.uint()
	if x&1 == 1 {
		return ^int64(x >> 1)
	}
	return int64(x >> 1)
}

func (c *cursor) bytes() (b []byte) {
	n := c.uint()
	n = min(n, uint64(len(c.rest)))
	b, c.rest = c.rest[:n], c.rest[n:]
	return b
}

// reference reads a struct of a name and a number. Each field is preceded by its distance from the one before it.
func (c *cursor) reference() (r reference) {
	field := uint64(0)
	for distance := c.uint(); distance != 0; distance = c.uint() {
		if field += distance; field == 1 {
			r.name = string(c.bytes())
		} else {
			r.number = c.int()
		}
	}
	return r
}

func (c *cursor) definition() (d definition, ok bool) {
	kind := c.uint()
	if kind < arrayDefinition || kind > structDefinition || c.uint() != 1 {
		return d, false
	}
	d.name = c.reference().name
	switch {
	case c.uint() != 1: // a struct without fields
	case kind == arrayDefinition, kind == sliceDefinition:
		d.element = c.int()
	default:
		for n := c.uint(); n > 0 && len(c.rest) > 0; n-- {
			d.fields = append(d.fields, c.reference())
		}
	}
	return d, true
}
