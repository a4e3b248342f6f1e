package wire

import (
	"cmp"
	"reflect"
	"slices"
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// A gob stream defines each type once, with a number by which later messages refer to it. Package gob numbers types in
// the order in which a process first uses them, so the bytes of a run would depend on the runs before it. This package
// derives the number from the type's name instead.

// The range of derived numbers. Each takes three bytes, and package gob reaches them only after 16,000 other types.
const (
	firstNumber = 1 << 14
	numberCount = 1 << 14
)

// basicTypes holds the numbers of the types that need no definition, as gob documents them.
var basicTypes = [opSelf + 1]int64{
	opBool: 1, opInt: 2, opUint: 3, opFloat: 4, opBytes: 5, opString: 6, opComplex: 7, opInterface: 8,
}

// The fields of the struct with which gob defines a type. Exactly one of them is set.
const (
	arrayDefinition = iota
	sliceDefinition
	structDefinition
	mapDefinition
	gobEncoderDefinition
	binaryMarshalerDefinition
)

// A typeTable holds the types of one stream.
type typeTable []definedType

// A definedType is a type with its number in a stream.
type definedType struct {
	*sender
	number int64
}

// define returns the number of a type. It adds the type and the types within it, unless the table holds them.
func (t *typeTable) define(n *sender) int64 {
	if number := t.numberOf(n); number != 0 {
		return number
	}
	number := firstNumber + int64(hashString(0, n.raw.Base.String())%numberCount)
	for slices.ContainsFunc(*t, func(d definedType) bool { return d.number == number }) {
		number++
	}
	*t = append(*t, definedType{n, number})
	if n.key != nil {
		t.define(n.key)
	}
	if n.elem != nil {
		t.define(n.elem)
	}
	for _, f := range n.fields {
		t.define(f.node)
	}
	return number
}

// numberOf returns the number of a type, or 0 if it has none yet.
//
//go:norace
func (t typeTable) numberOf(n *sender) int64 {
	if number := basicTypes[n.op]; number != 0 {
		return number
	}
	for _, d := range t {
		if d.raw.Base == n.raw.Base && d.op == n.op {
			return d.number
		}
	}
	return 0
}

// appendDefinitions appends a message for each type from the index first on. It sorts these types, because values in a
// map add theirs in a random order.
func (t typeTable) appendDefinitions(b []byte, first int) []byte {
	added := t[first:]
	slices.SortFunc(added, func(x, y definedType) int { return cmp.Compare(x.number, y.number) })
	message := make([]byte, 0, 256)
	for _, d := range added {
		message = t.appendDefinition(message[:0], d)
		b = appendUint(b, uint64(len(message)))
		b = append(b, message...)
	}
	return b
}

// appendDefinition appends the negated number of a type, and then the struct that defines it.
func (t typeTable) appendDefinition(b []byte, d definedType) []byte {
	const (
		nextField = 1 // the difference to the index of the previous field
		endStruct = 0
	)
	appendInt := func(n int64) {
		b = append(b, nextField)
		b = appendUint(b, zigzag(n))
	}
	appendNamed := func(name string, number int64) { // a struct with these two fields
		b = append(b, nextField)
		b = appendUint(b, uint64(len(name)))
		b = appendRaw(b, unsafe.Pointer(unsafe.StringData(name)), len(name))
		appendInt(number)
		b = append(b, endStruct)
	}

	b = appendUint(b, zigzag(-d.number))
	b = append(b, nextField+definitionOf(d.sender), nextField)
	appendNamed(nameOf(d.raw.Base), d.number)
	if d.key != nil {
		appendInt(t.numberOf(d.key))
	}
	if d.elem != nil {
		appendInt(t.numberOf(d.elem))
	}
	if d.length > 0 {
		appendInt(int64(d.length))
	}
	if len(d.fields) > 0 {
		b = append(b, nextField)
		b = appendUint(b, uint64(len(d.fields)))
		for _, f := range d.fields {
			appendNamed(f.name, t.numberOf(f.node))
		}
	}
	return append(b, endStruct, endStruct)
}

// definitionOf returns the field of gob's struct that defines a type, which must not be a basic one.
func definitionOf(n *sender) byte {
	switch {
	case n.op == opArray:
		return arrayDefinition
	case n.op == opSlice:
		return sliceDefinition
	case n.op == opStruct:
		return structDefinition
	case n.op == opMap:
		return mapDefinition
	case n.raw.Enc == gobtype.Gob:
		return gobEncoderDefinition
	}
	return binaryMarshalerDefinition
}

// nameOf returns the name of a type in its definition. A decoder uses it only in errors.
func nameOf(t reflect.Type) string { return cmp.Or(t.Name(), t.String()) }
