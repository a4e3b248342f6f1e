package simtest_test

import (
	"fmt"
	"os"
	"regexp"
	"sync"
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// An Echo replies with the word that it receives.
type Echo struct{}

func (*Echo) Say(word, reply *string) { *reply = *word }

// Node 0 calls node 1 before and after a crash. For a complete protocol with an invariant and a search for bad
// schedules, see handouts/own-protocol.md.
func Example() {
	test := func(t *testing.T) { // in your own file, write func TestEcho(t *testing.T)
		options := simtest.Options{Nodes: 2, Link: labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)}}
		simtest.Run(t, options, func(w *simtest.World) {
			var server *labrpc.ClientEnd
			w.Start(0, func(env *labrpc.Env) { server = env.Peer(1) })
			w.Start(1, func(env *labrpc.Env) { env.Serve(new(Echo)) })
			say := func(word string) {
				var reply string
				ok := server.Call("Echo.Say", &word, &reply)
				fmt.Printf("at %v: ok=%t, reply=%q\n", w.Now(), ok, reply)
			}

			say("hello")
			w.Net().Crash(1)
			say("anyone there?")
		})
	}
	runAsTest(test)
	// Output:
	// at 20ms: ok=true, reply="hello"
	// at 1.02s: ok=false, reply=""
}

// runAsTest supplies the *testing.T that an example lacks. It runs the test once, whatever -count says, and keeps the
// testing package's own messages out of the example's output.
func runAsTest(test func(*testing.T)) {
	output := os.Stdout
	os.Stdout = os.Stderr
	var once sync.Once
	passed := testing.RunTests(regexp.MatchString, []testing.InternalTest{{Name: "Example", F: func(t *testing.T) {
		os.Stdout = output
		defer func() { os.Stdout = os.Stderr }()
		once.Do(func() { test(t) })
	}}})
	os.Stdout = output
	if !passed {
		fmt.Println("the test failed")
	}
}
