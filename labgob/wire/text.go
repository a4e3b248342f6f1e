package wire

import (
	"math"
	"math/bits"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// Text returns the contents as text, such as {Term:3 CandidateID:1}, cut after max
// bytes. Fields that were not sent are shown as zero. Values of the course's types and
// of package time are shown as their String methods print them, except large structs.
func (m Message) Text(max int) string {
	plan, body := m.read()
	if plan == nil {
		return ""
	}
	r := renderer{buf: body, max: max, from: plan.dialect}
	r.root(plan)
	return r.cut()
}

// Brief is like [Message.Text], but leaves out the fields that weren't sent because they are zero, and binary data.
func (m Message) Brief(max int) string {
	plan, body := m.read()
	if plan == nil {
		return ""
	}
	r := renderer{buf: body, max: max, sparse: true, from: plan.dialect}
	r.root(plan)
	return r.cut()
}

// A renderer decodes a message into text. It stops when it has enough.
type renderer struct {
	buf []byte
	pos int
	max int
	out []byte

	brief  bool     // for Summary
	sparse bool     // for Brief
	from   *dialect // of the sender; nil if it is in this process
}

func (r *renderer) root(plan *sendPlan) {
	if plan.root.op != opStruct {
		r.pos++
	}
	r.value(plan.root)
}

// cut returns the text, cut after max bytes.
func (r *renderer) cut() string {
	if len(r.out) <= r.max {
		return string(r.out)
	}
	cut := r.max
	for cut > 0 && !utf8.RuneStart(r.out[cut]) {
		cut--
	}
	return string(r.out[:cut]) + "…"
}

func (r *renderer) full() bool { return len(r.out) > r.max }

func (r *renderer) uint() uint64 {
	x, next := ReadUint(r.buf, r.pos)
	if next < 0 {
		next = len(r.buf)
	}
	r.pos = next
	return x
}

func (r *renderer) float(size int) {
	f := math.Float64frombits(bits.ReverseBytes64(r.uint()))
	r.out = strconv.AppendFloat(r.out, f, 'g', -1, size)
}

func (r *renderer) say(s string) { r.out = append(r.out, s...) }

// run reads a sequence of bytes and returns as much as can be shown.
func (r *renderer) run() string {
	n := int(r.uint())
	s := readString(r.buf, r.pos, min(n, r.max+1))
	r.pos += n
	return s
}

func (r *renderer) value(n *sender) {
	if r.prints(n) && r.printed(n) {
		return
	}
	switch n.op {
	case opBool:
		r.out = strconv.AppendBool(r.out, r.uint() != 0)
	case opInt:
		r.out = strconv.AppendInt(r.out, unzigzag(r.uint()), 10)
	case opUint:
		r.out = strconv.AppendUint(r.out, r.uint(), 10)
	case opFloat:
		r.float(int(n.size) * 8)
	case opComplex:
		r.say("(")
		r.float(int(n.size) * 4)
		r.say(" ")
		r.float(int(n.size) * 4)
		r.say("i)")
	case opString:
		r.out = strconv.AppendQuote(r.out, r.run())
	case opSelf:
		r.self(n)
	case opBytes:
		r.bytes(r.run())
	case opSlice, opArray:
		r.items("[", func() { r.value(n.elem) })
	case opMap:
		r.items("map[", func() {
			r.value(n.key)
			r.say(":")
			r.value(n.elem)
		})
	case opStruct:
		r.fields(n, nil)
	case opInterface:
		r.iface()
	}
}

// self shows a time in the usual format, and other types that encode themselves as
// bytes, because their methods must not be called here.
func (r *renderer) self(n *sender) {
	s := r.run()
	var t time.Time
	if n.raw.Base == reflect.TypeFor[time.Time]() && t.UnmarshalBinary([]byte(s)) == nil {
		r.out = t.AppendFormat(r.out, time.RFC3339Nano)
		return
	}
	r.bytes(s)
}

func (r *renderer) bytes(s string) {
	if utf8.ValidString(s) && strings.IndexFunc(s, func(c rune) bool { return !strconv.IsPrint(c) }) < 0 {
		r.out = strconv.AppendQuote(r.out, s)
		return
	}
	if r.sparse {
		r.say("(binary)")
		return
	}
	r.say("0x")
	const digits = "0123456789abcdef"
	for i := range len(s) {
		r.out = append(r.out, digits[s[i]>>4], digits[s[i]&15])
	}
}

// items shows the elements of a slice, an array or a map.
func (r *renderer) items(begin string, item func()) {
	r.say(begin)
	for i := range int(r.uint()) {
		if r.full() {
			return
		}
		if i > 0 {
			r.say(" ")
		}
		item()
	}
	r.say("]")
}

// fields shows the fields of a struct. If shown is not nil, these are only the fields for which
// it returns true, without those that are zero.
func (r *renderer) fields(n *sender, shown func(name string) bool) {
	if shown == nil && r.sparse {
		shown = func(string) bool { return true }
	}
	r.say("{")
	next := int(r.uint()) - 1 // the next field in the bytes, or -1
	separator := ""
	for i := range n.fields {
		if r.full() {
			return
		}
		f, sent := &n.fields[i], i == next
		if shown == nil || sent && shown(f.name) && !r.zero(f.node) {
			r.say(separator + f.name + ":")
			separator = " "
			if sent {
				r.value(f.node)
			} else {
				r.say(r.unsentText(f))
			}
		} else if sent {
			r.skip(f.node)
		}
		if !sent {
			continue
		}
		if delta := int(r.uint()); delta > 0 {
			next += delta
		} else {
			next = -1
		}
	}
	r.say("}")
}

// zero reports whether the next value is a struct of which no field was sent.
func (r *renderer) zero(n *sender) bool { return n.op == opStruct && r.buf[r.pos] == 0 }

func (r *renderer) skip(n *sender) {
	d := decoder{buf: r.buf, pos: r.pos, from: r.from}
	d.skip(n)
	r.pos = d.pos
}

// unsentText returns the text of a field that was not sent. The receiver cannot
// distinguish a nil pointer from a pointer to zero.
func (r *renderer) unsentText(f *sentField) string {
	if f.indir > 0 {
		return "nil"
	}
	if r.prints(f.node) {
		if text, err := stringOf(reflect.New(f.node.typ)); err == nil {
			return text
		}
	}
	switch f.node.op {
	case opBool:
		return "false"
	case opInt, opUint, opFloat, opComplex:
		return "0"
	case opString, opBytes:
		return `""`
	case opSlice:
		return "[]"
	case opMap:
		return "map[]"
	case opSelf:
		if !strings.HasPrefix(f.node.String(), "*") {
			return "zero"
		}
	}
	return "nil"
}

func (r *renderer) iface() {
	n := int(r.uint())
	if n == 0 {
		r.say("nil")
		return
	}
	named := namedTypeAt(r.from, r.buf, r.pos, n)
	r.pos += n
	if named == nil || named.send.err != nil {
		r.say("?")
		r.max = len(r.out)
		return
	}
	if named.send.root.op != opStruct {
		r.uint()
	} else if !r.prints(named.send.root) {
		r.say(named.send.root.shortName())
	}
	r.value(named.send.root)
}
