package wire

import (
	"fmt"
	"reflect"
	"unsafe"

	"distlabs/labgob/internal/gobtype"
)

// sendPlanFor returns the plan for the type of the value in an interface.
func sendPlanFor(v eface) *sendPlan {
	k := key{uintptr(v.word)}
	plan := sendPlans.find(k)
	if plan == nil {
		base, indir := strip(reflect.TypeOf(*(*any)(unsafe.Pointer(&v))))
		compileSendPlan(v.word, base, indir)
		plan = sendPlans.find(k)
	}
	return plan
}

// newSendPlan compiles the plan for t. A type that cannot be encoded has a plan
// with an error.
func newSendPlan(word unsafe.Pointer, t reflect.Type) *sendPlan {
	plan := &sendPlan{word: word, typ: t, hash: hashString(0, t.String())}
	plan.base, _ = strip(t)
	warm(t)
	zero := reflect.Zero(t).Interface()
	plan.direct = (*eface)(unsafe.Pointer(&zero)).data == nil
	if plan.lower, plan.err = gobtype.Check(t); plan.err != nil {
		return plan
	}
	plan.err = caught(func() {
		c := sendCompiler{make(map[reflect.Type]*sender)}
		plan.root, plan.indir = c.compile(t)
	})
	if plan.err == nil {
		plan.name = registeredName(t)
		plan.preamble = preambleOf(plan.root)
	}
	return plan
}

// caught calls f and returns the error with which it panics.
func caught(f func()) (err error) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case error:
			err = r
		default:
			err = fmt.Errorf("labgob: %v", r)
		}
	}()
	f()
	return nil
}

// registered returns the name of the plan's type, or "" if it is not registered. It
// may have been registered after the plan was compiled.
func (plan *sendPlan) registered() string {
	if plan.name != "" {
		return plan.name
	}
	return registeredName(plan.typ)
}

// pointer returns the address of the value in an interface, and the number of
// pointers that lead from there to the encoded value.
func (plan *sendPlan) pointer(v eface) (p unsafe.Pointer, indir int) {
	if !plan.direct {
		return v.data, plan.indir
	}
	if plan.indir > 0 {
		return v.data, plan.indir - 1
	}
	word := new(unsafe.Pointer)
	*word = v.data
	return unsafe.Pointer(word), 0
}

// receivePlanFor returns the plan that stores values of from in a variable of type
// t.
func receivePlanFor(from *sendPlan, t reflect.Type) *receivePlan {
	k := key{uintptr(from.word), uintptr(typeWord(t))}
	plan := receivePlans.find(k)
	if plan == nil {
		base, indir := strip(t)
		compileReceivePlan(k, from, base, indir)
		plan = receivePlans.find(k)
	}
	return plan
}

// typeWord returns the address of the type descriptor of t, as in the first word of
// an interface.
func typeWord(t reflect.Type) unsafe.Pointer {
	return (*eface)(unsafe.Pointer(&t)).data
}

// newReceivePlan compiles a plan. If the types do not fit, the plan has an error.
func newReceivePlan(from *sendPlan, t reflect.Type) *receivePlan {
	plan := new(receivePlan)
	warm(t)
	plan.err = caught(func() {
		c := receiveCompiler{make(map[typePair]*receiver)}
		shape, err := gobtype.ShapeOf(t)
		if err != nil {
			panic(err)
		}
		name := shape.Base.String()
		if shape.Base.Kind() != reflect.Struct || shape.Dec != gobtype.No {
			if !compatible(from.root, t, make(map[reflect.Type]any)) {
				panic(fmt.Errorf("labgob: a %s was sent and cannot be received as a %s; "+
					"use the same type on both sides", from, shape.Base))
			}
		}
		plan.root = c.compile(from.root, t, name)
		bothHaveFields := plan.root.op == opStruct && shape.Base.NumField() > 0 && len(from.root.fields) > 0
		if bothHaveFields && plan.root.matched == 0 {
			panic(fmt.Errorf("labgob: a %s was sent and cannot be received as a %s: "+
				"no fields matched; fields are matched by name", from, shape.Base))
		}
	})
	return plan
}
