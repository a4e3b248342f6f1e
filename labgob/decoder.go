package labgob

import (
	"bufio"
	"bytes"
	"encoding/gob"
	"errors"
	"io"
	"reflect"
	"strings"
	"sync"

	"distlabs/labgob/internal/complaint"
	"distlabs/labgob/internal/gobtype"
	"distlabs/labgob/wire"
)

// A LabDecoder reads values like a [gob.Decoder]. Several goroutines may use it.
type LabDecoder struct {
	mu   sync.Mutex // protects the fields below
	gob  *gob.Decoder
	read recorder
}

// NewDecoder returns a decoder that reads from r. Like a gob decoder it may read more
// than it needs, unless r is an io.ByteReader.
func NewDecoder(r io.Reader) *LabDecoder {
	source, ok := r.(byteReader)
	if !ok {
		source = bufio.NewReader(r)
	}
	dec := &LabDecoder{read: recorder{source: source}}
	dec.gob = gob.NewDecoder(&dec.read)
	return dec
}

// Decode reads the next value into the variable that e points to. If e is nil, it skips
// the value. At the end of the input it returns io.EOF.
func (dec *LabDecoder) Decode(e any) error {
	v := reflect.ValueOf(e)
	if e != nil && v.Kind() != reflect.Pointer {
		return report(errors.New("labgob: Decode needs a pointer; pass the address of a variable"))
	}
	if e != nil && v.IsNil() {
		return report(errors.New("labgob: Decode got a nil pointer; pass the address of a variable"))
	}
	return dec.DecodeValue(v)
}

// DecodeValue is like Decode for the pointer or settable variable in v.
func (dec *LabDecoder) DecodeValue(v reflect.Value) (err error) {
	dec.mu.Lock()
	defer dec.mu.Unlock()
	defer dec.read.next()
	if !v.IsValid() {
		return dec.gob.DecodeValue(v)
	}
	old := hasContent(v)
	defer recovered(&err, "decoded", v.Type())
	if err := dec.gob.DecodeValue(v); err != nil {
		return err
	}
	if old {
		dec.compare(v)
	}
	return nil
}

// hasContent reports whether v, or the variable it points to, may have content that a
// decode does not overwrite.
func hasContent(v reflect.Value) bool {
	for v.Kind() == reflect.Pointer {
		if v.IsNil() {
			return false
		}
		v = v.Elem()
	}
	return !v.IsZero() && (v.Kind() != reflect.Map || v.Len() > 0)
}

// compare decodes the same bytes into a new variable, and complains if v is different.
func (dec *LabDecoder) compare(v reflect.Value) {
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	fresh := reflect.New(v.Type())
	if gob.NewDecoder(dec.read.replay()).DecodeValue(fresh) != nil {
		return // the bytes depend on types that were defined inside an earlier value
	}
	reported := make(map[gobtype.Stale]bool)
	gobtype.Leftovers(v, fresh.Elem(), func(stale gobtype.Stale, probe reflect.Type) {
		if !reported[stale] && dec.sent(probe) {
			reported[stale] = true
			gobtype.ComplainStale(stale.Owner, stale.Field, complaint.Where())
		}
	})
}

// sent reports whether the encoded type has the field to which probe leads. In probe this
// field has a type that gob cannot decode, so decoding fails if the field exists. A nil
// probe means the value itself.
func (dec *LabDecoder) sent(probe reflect.Type) bool {
	if probe == nil {
		return true
	}
	err := gob.NewDecoder(dec.read.replay()).DecodeValue(reflect.New(probe))
	return err != nil && strings.Contains(err.Error(), "wrong type")
}

type byteReader interface {
	io.Reader
	io.ByteReader
}

// A recorder keeps the type definitions that were read so far, and the bytes of the value
// that is being decoded.
type recorder struct {
	source byteReader
	types  []byte
	value  []byte
}

func (r *recorder) Read(p []byte) (int, error) {
	n, err := r.source.Read(p)
	r.value = append(r.value, p[:n]...)
	return n, err
}

func (r *recorder) ReadByte() (byte, error) {
	b, err := r.source.ReadByte()
	if err == nil {
		r.value = append(r.value, b)
	}
	return b, err
}

// replay returns a stream that begins with the value that is being decoded.
func (r *recorder) replay() io.Reader {
	return io.MultiReader(bytes.NewReader(r.types), bytes.NewReader(r.value))
}

// next removes the value and keeps its type definitions. A gob stream is a sequence of
// messages, each with its length before it. A message that defines a type begins with a
// negative number, whose lowest bit is 1.
func (r *recorder) next() {
	for b := r.value; len(b) > 0; {
		length, body := wire.ReadUint(b, 0)
		if body < 0 || length > uint64(len(b)-body) {
			break
		}
		end := body + int(length)
		if id, after := wire.ReadUint(b, body); after > 0 && id&1 != 0 {
			r.types = append(r.types, b[:end]...)
		}
		b = b[end:]
	}
	r.value = r.value[:0]
}
