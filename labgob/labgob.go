// Package labgob encodes and decodes values in the format of encoding/gob, and
// reports two mistakes that gob does not report.
//
// Use it for the state that a node writes to its disk:
//
//	var buf bytes.Buffer
//	err := labgob.NewEncoder(&buf).Encode(state)
//
// To read it again, decode it into a new variable:
//
//	var state State
//	err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&state)
//
// Messages between nodes follow the same rules. They are encoded automatically.
//
// The mistakes are reported as a [Complaint], which fails a test:
//
//   - A field whose name begins with a lower-case letter is not encoded.
//   - The variable that is decoded into is not empty, and keeps some of its old
//     content. Gob omits fields with the value zero, so decoding does not
//     overwrite them. Maps keep their old entries.
//
// Old content that is overwritten, or that belongs to a field which the encoded
// type does not have, is not reported.
//
// A value that gob cannot encode gives an error that names the place: a value in
// an interface whose type is not registered (see [Register]), a nil pointer in a
// slice or map, a cycle. Channels and functions are errors too, although gob omits
// them if they are fields of a struct.
package labgob

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"sync"

	"distlabs/labgob/internal/gobtype"
	"distlabs/labgob/wire"
)

// A LabEncoder writes values like an [encoding/gob.Encoder], but equal values always have the
// same bytes. Several goroutines may use it.
type LabEncoder struct {
	w io.Writer

	mu     sync.Mutex // protects the field below
	stream wire.Stream
}

// NewEncoder returns an encoder that writes to w.
func NewEncoder(w io.Writer) *LabEncoder { return &LabEncoder{w: w} }

// Encode writes e, or the value that e points to. If it cannot be encoded, the
// error names the field and the remedy.
func (enc *LabEncoder) Encode(e any) error { return enc.EncodeValue(reflect.ValueOf(e)) }

// EncodeValue is like Encode for the value in v.
func (enc *LabEncoder) EncodeValue(v reflect.Value) (err error) {
	if !v.IsValid() {
		return report(errors.New("labgob: nil cannot be encoded; pass a non-nil value"))
	}
	defer recovered(&err, "encoded", v.Type())
	enc.mu.Lock()
	defer enc.mu.Unlock()
	isEncodable, err := enc.stream.Write(enc.w, v.Interface())
	if !isEncodable {
		return report(err)
	}
	return err
}

// recovered turns a panic in gob, or in a method of the type, into an error.
func recovered(err *error, what string, t reflect.Type) {
	if r := recover(); r != nil {
		*err = fmt.Errorf("labgob: a %s cannot be %s: %v", t, what, r)
	}
}

// Register records the type of value, so that values of this type can be encoded in
// an interface. Call it in an init function, because all nodes of a test share the
// registered types:
//
//	func init() { labgob.Register(Op{}) }
//
// It is allowed to register a type again, but not under another name.
func Register(value any) { gobtype.Register(value) }

// RegisterName is like Register with a name of your choice.
func RegisterName(name string, value any) { gobtype.RegisterName(name, value) }
