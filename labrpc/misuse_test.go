package labrpc_test

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
)

type shop struct{}

func (*shop) Sell(args *Slip, reply *Slip) {}

func (*shop) Open() error { return nil }

func (*shop) Break(args *Slip, reply *Slip) {
	var m map[int]int
	m[args.N] = 1 //lint:ignore SA5000 the panic is what the test is about
}

// Each mistake is reported once, with the names involved. The network works
// afterwards.
func TestMisuseIsASentence(t *testing.T) {
	for _, c := range []struct {
		name, method string
		args         any
		rule         string
		names        []string // parts of the text
	}{
		{"no dot", "Sell", &Slip{}, "UnknownService", []string{`"Sell"`}},
		{"no service", "store.Sell", &Slip{}, "UnknownService", []string{"store.Sell", "shop"}},
		{"no method", "shop.Buy", &Slip{}, "UnknownService", []string{"shop.Buy", "Break, Sell"}},
		{
			name:   "wrong form",
			method: "shop.Open",
			args:   &Slip{},
			rule:   "WrongSignature",
			names:  []string{"shop.Open", "func() error", "func(args *A, reply *R)"},
		},
		{"panic", "shop.Break", &Slip{1}, "HandlerPanic", []string{"shop.Break", "assignment to entry in nil map"}},
		{"channel", "shop.Sell", struct{ C chan int }{}, "Unsendable", []string{"shop.Sell", "chan"}},
		{"other type", "shop.Sell", struct{ N string }{"x"}, "Unreadable", []string{"shop.Sell", "string"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []labrpc.Problem
			synctest.Test(t, func(t *testing.T) {
				n := labrpc.New(labrpc.Config{
					Nodes:     []string{"a", "b"},
					OnProblem: func(p labrpc.Problem) { got = append(got, p) },
				})
				defer n.Cleanup()
				n.Start(1, func(env *labrpc.Env) { env.Serve(&shop{}) })
				end := n.Ends(0)[1]
				require.False(t, end.Call(c.method, c.args, &Slip{}))
				require.True(t, end.Call("shop.Sell", &Slip{}, &Slip{}), "the network still works")
			})
			require.Len(t, got, 1)
			require.Equal(t, c.rule, got[0].Rule)
			for _, name := range c.names {
				require.Contains(t, got[0].Text, name)
			}
			if c.rule == "HandlerPanic" {
				require.Contains(t, got[0].Detail[0], "(*shop).Break")
				require.Contains(t, got[0].Detail[0], "misuse_test.go:")
				require.Len(t, got[0].Detail, 1)
			}
		})
	}
}

func TestReplyThatDoesNotFit(t *testing.T) {
	var got []labrpc.Problem
	synctest.Test(t, func(t *testing.T) {
		n := labrpc.New(labrpc.Config{Nodes: []string{"a"}, OnProblem: func(p labrpc.Problem) { got = append(got, p) }})
		defer n.Cleanup()
		n.Start(0, func(env *labrpc.Env) { env.Serve(byValue{}) })
		var reply string
		require.False(t, n.Ends(0)[0].Call("byValue.Double", 1, &reply))
	})
	require.Len(t, got, 1)
	require.Equal(t, "Unreadable", got[0].Rule)
}

type booth struct{}

func (booth) Sell(args *Slip, reply *Slip) {}

func (booth) Ignores(method string) bool { return method == "Buy" }

// A service may ignore calls of methods that it does not have.
func TestIgnoredMethodIsNoMistake(t *testing.T) {
	var got []string
	synctest.Test(t, func(t *testing.T) {
		n := labrpc.New(labrpc.Config{
			Nodes:     []string{"a", "b"},
			OnProblem: func(p labrpc.Problem) { got = append(got, p.Text) },
		})
		defer n.Cleanup()
		n.Start(1, func(env *labrpc.Env) { env.Serve(booth{}) })
		end := n.Ends(0)[1]
		require.False(t, end.Call("booth.Buy", &Slip{}, &Slip{}))
		require.False(t, end.Call("booth.Rent", &Slip{}, &Slip{}))
		require.True(t, end.Call("booth.Sell", &Slip{}, &Slip{}))
	})
	require.Len(t, got, 1)
	require.Contains(t, got[0], "Rent")
}
