package simtest

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labgob"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// Ballot is a message of the tests' API, and Stamped is a student's version of it.
type (
	Ballot  struct{ Term int }
	Stamped struct{ Ballot }
)

type voter struct{}

func (*voter) Vote(*Stamped, *struct{}) {}

func init() { trace.Describe("voter.Vote", Ballot{}, nil) }

func TestAMissingFieldExplainsAFailureButNeverCausesOne(t *testing.T) {
	var state bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&state).Encode(Stamped{}))
	for name, act := range map[string]func(*labrpc.Env){
		"a message": func(env *labrpc.Env) { env.Peer(1).Call("voter.Vote", &Stamped{}, new(struct{})) },
		"a state":   func(env *labrpc.Env) { env.Persister().Save(state.Bytes(), nil) },
	} {
		for _, fails := range []bool{false, true} {
			x := bareTest(t)
			x.result.Lab = "labrpc" // the folder of the API
			x.opt = Options{Nodes: 2, Saved: &SavedFormat{Like: Ballot{}}}
			x.body = func(w *World) {
				w.Start(1, func(env *labrpc.Env) { env.Serve(new(voter)) })
				w.Start(0, func(env *labrpc.Env) { go act(env) })
				w.Sleep(labrpc.DefaultCallTimeout)
				if fails {
					w.Failf("Elects", "nobody won")
				}
			}
			r, _ := x.run(1, nil)
			require.Equal(t, fails, r.verdict.failed(), name)
			if fails {
				require.Contains(t, r.verdict.failure.Detail[0], `"Stamped" lacks Term`, name)
			}
		}
	}
}
