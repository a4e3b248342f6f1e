package gobtype

import (
	"fmt"
	"reflect"
	"strings"

	"distlabs/labgob/internal/complaint"
)

// MaxDepth limits how deep a value may nest. A deeper value probably contains a cycle,
// on which gob would overflow the stack.
const MaxDepth = 10_000

// A LowerCaseField is a field that gob omits because of its name.
type LowerCaseField struct {
	Path   string       // from the type that is encoded, such as Entries[].cmd
	Struct reflect.Type // declares the field

	isData bool // capitalising its name would help
}

// Check returns the lower-case fields in values of type t, and an error if gob cannot
// encode t. It does not check values in interfaces and types that encode themselves.
func Check(t reflect.Type) ([]LowerCaseField, error) {
	c := checker{top: t, seen: make(map[reflect.Type]bool)}
	c.walk(t, "")
	return c.lowerCase, c.err
}

type checker struct {
	top       reflect.Type
	seen      map[reflect.Type]bool
	lowerCase []LowerCaseField
	err       error // the first error
}

func (c *checker) walk(t reflect.Type, path string) {
	s, err := ShapeOf(t)
	if err != nil {
		c.fail(err)
		return
	}
	if s.Enc != No || c.seen[s.Base] {
		return
	}
	c.seen[s.Base] = true
	if isSync(s.Base) {
		c.fail(fmt.Errorf("labgob: %s has type %s, which cannot be encoded; encode a struct without it",
			at(c.top, path), s.Base))
		return
	}
	switch b := s.Base; b.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		c.fail(fmt.Errorf("labgob: %s is a %s (%s), which cannot be encoded; remove it from the value",
			at(c.top, path), b.Kind(), b))
	case reflect.Slice, reflect.Array:
		c.walk(b.Elem(), path+"[]")
	case reflect.Map:
		c.walk(b.Key(), path+"[key]")
		c.walk(b.Elem(), path+"[]")
	case reflect.Struct:
		c.fields(b, path)
	}
}

func (c *checker) fields(b reflect.Type, path string) {
	encoded := 0
	for f := range b.Fields() {
		sub := f.Name
		if path != "" {
			sub = path + "." + f.Name
		}
		if f.IsExported() {
			encoded++
			c.walk(f.Type, sub)
		} else if f.Name != "_" {
			c.lowerCase = append(c.lowerCase, LowerCaseField{Path: sub, Struct: b, isData: isData(f.Type)})
		}
	}
	if encoded == 0 && b.NumField() > 0 {
		c.fail(fmt.Errorf("labgob: %s has type %s, which has no exported fields, so there is nothing to encode; %s",
			at(c.top, path), b, remedyForUnexported(b)))
	}
}

// remedyForUnexported returns the advice for a struct without exported fields.
func remedyForUnexported(t reflect.Type) string {
	for f := range t.Fields() {
		if !isData(f.Type) {
			return "copy the data, but not " + f.Name + ", into a struct with exported fields"
		}
	}
	return "capitalise its field names or remove it from the value"
}

// isSync reports whether t is a mutex, an atomic variable or a similar struct. The tests compile students' files with
// labrpc's versions of these packages.
func isSync(t reflect.Type) bool {
	path := strings.TrimPrefix(t.PkgPath(), "distlabs/labrpc/")
	return t.Kind() == reflect.Struct && (path == "sync" || path == "sync/atomic")
}

// isData reports whether a field's type holds data, unlike a mutex, a channel or a function.
func isData(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return !isSync(t) && t.Kind() != reflect.Chan && t.Kind() != reflect.Func
}

func (c *checker) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

// at returns the name of the place path within a value of type t.
func at(t reflect.Type, path string) string {
	if path == "" || path[0] == '[' {
		return t.String() + path
	}
	return t.String() + "." + path
}

// Complain reports the lower-case fields of a value of type t that is encoded at where.
func Complain(t reflect.Type, fields []LowerCaseField, where string) {
	for _, f := range fields {
		remedy := "Capitalise the name, or remove the field"
		if !f.isData {
			remedy = "Its type cannot be encoded under any name, so remove the field"
		}
		complaint.Raise(complaint.Complaint{
			Rule: complaint.LowerCaseField, Type: t.String(), Field: f.Path, Where: where,
			Text: fmt.Sprintf("a %s is encoded%s without its field %s, because the field's name starts with a "+
				"lower-case letter. %s from struct %s.",
				t, atPlace(where), f.Path, remedy, f.Struct),
		})
	}
}

// ComplainStale reports that a decode at where has left old content in a field of owner,
// or in the whole value if field is "".
func ComplainStale(owner reflect.Type, field, where string) {
	what := "the variable"
	if field != "" {
		what = "its field " + field
	}
	complaint.Raise(complaint.Complaint{
		Rule: complaint.DecodeIntoNonZero, Type: owner.String(), Field: field, Where: where,
		Text: fmt.Sprintf("a %s is decoded%s into a non-empty variable, so %s keeps its old contents. Zero values "+
			"are not sent, and maps keep their old entries. Decode into a new variable each time.",
			owner, atPlace(where), what),
	})
}

func atPlace(where string) string {
	if where == "" {
		return ""
	}
	return " at " + where
}
