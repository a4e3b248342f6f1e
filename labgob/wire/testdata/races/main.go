// Command races passes messages between goroutines and hides the synchronisation
// from the race detector. Its argument selects a program. Package wire's tests
// check whether the detector reports a race.
package main

import (
	"fmt"
	"io"
	"math/big"
	"os"
	"runtime"
	"strconv"
	"sync"
	"time"

	"distlabs/labgob"
	"distlabs/labgob/wire"
)

type (
	vote  struct{ Term, Candidate int }
	entry struct {
		Term    int
		Command any
	}
	appendArgs struct {
		Term    int
		Entries []entry
		Leader  *string
		Data    []byte
		Tags    map[string][]string
		At      time.Time
		Big     *big.Int
		More    *appendArgs
	}
	op     struct{ Key, Value string }
	reduce struct {
		Term    int8
		Entries []struct{ Command any }
		Data    []byte
		Tags    map[string][]string
	}
)

// hidden calls f and hides its synchronisation from the race detector.
func hidden(f func()) {
	runtime.RaceDisable()
	f()
	runtime.RaceEnable()
}

func values(i int) []any {
	leader := "node " + strconv.Itoa(i) // fmt would synchronise the goroutines
	return []any{
		&vote{i, 2},
		&appendArgs{
			Term: i % 100, Leader: &leader, Data: []byte("some data"),
			Entries: []entry{{1, op{"a", leader}}, {2, &vote{1, i}}, {3, i}, {4, []string{"x"}}},
			Tags:    map[string][]string{"a": {"b", "c"}, leader: nil},
			At:      time.Unix(int64(i), 0).UTC(), // so would the local time zone
			Big:     big.NewInt(int64(i)),
			More:    &appendArgs{Term: 1},
		},
		map[int]string{1: "a", 2: "b", i: "c"},
		[]any{1, "two", op{}},
		i, leader, []byte(leader), [3]float32{1, 2},
	}
}

func targets() []any {
	return []any{new(vote), new(appendArgs), new(reduce), new(map[int]string), new([]any), new(int), new(string), new([]byte), new([3]float64)}
}

func clean() {
	const nodes = 8
	box := make(chan wire.Message, 10_000)
	var senders, receivers sync.WaitGroup
	for i := range nodes {
		senders.Add(1)
		go func() {
			defer hidden(senders.Done)
			for j := range 20 {
				for _, v := range values(i*100 + j) {
					m, err := wire.Marshal(v)
					if err != nil {
						fmt.Println(err)
						os.Exit(1)
					}
					hidden(func() { box <- m })
				}
			}
		}()
		receivers.Add(1)
		go func() {
			defer receivers.Done()
			for {
				var m wire.Message
				hidden(func() { m = <-box })
				if m.Type() == nil {
					return // the zero message is the last
				}
				hidden(func() { _, _, _ = m.Size(), m.Hash(), m.Type() })
				_, _, _, _ = m.Size(), m.Hash(), m.Type(), m.Text(200)
				got := 0
				for _, dst := range targets() {
					if m.Unmarshal(dst) == nil {
						got++
						// Another goroutine reads the received value.
						done := make(chan string)
						go func() { done <- fmt.Sprintf("%+v", dst) }()
						<-done
					}
				}
				if got == 0 {
					fmt.Println("no type could receive", m.Text(100))
					os.Exit(1)
				}
			}
		}()
	}
	hidden(senders.Wait)
	for range nodes {
		hidden(func() { box <- wire.Message{} })
	}
	receivers.Wait()
}

// changes holds a write for each way in which the encoder reads a value.
var changes = map[string]func(v *appendArgs){
	"args":        func(v *appendArgs) { v.Term = 2 },
	"zero field":  func(v *appendArgs) { v.Term = 0 },
	"slice":       func(v *appendArgs) { v.Data[1] = 'x' },
	"length":      func(v *appendArgs) { v.Entries = v.Entries[:1] },
	"element":     func(v *appendArgs) { v.Tags["a"][0] = "x" },
	"nil pointer": func(v *appendArgs) { v.Leader = nil },
	"command":     func(v *appendArgs) { v.Entries[0].Command = 7 },
	"string":      func(v *appendArgs) { *v.Leader = "" },
	"map":         func(v *appendArgs) { v.Tags["new"] = nil },
	"interface":   func(v *appendArgs) { v.Entries[1].Command.(*vote).Term = 2 },
}

// changeWhileSending changes a value while it is being sent.
func changeWhileSending(change func(*appendArgs)) {
	v := values(1)[1].(*appendArgs)
	done := make(chan bool)
	go func() {
		change(v)
		hidden(func() { done <- true })
	}()
	hidden(func() { <-done })
	if _, err := wire.Marshal(v); err != nil {
		fmt.Println(err)
	}
}

// longValues checks the copying code that only runs under the race detector.
func longValues() {
	text := ""
	for i := range 200 {
		text += strconv.Itoa(i % 10)
		sent := op{Key: text, Value: text[1:]}
		var got op
		m, err := wire.Marshal(&sent)
		if err == nil {
			err = m.Unmarshal(&got)
		}
		if err != nil || got != sent {
			fmt.Println("sent", sent, "but got", got, err)
			os.Exit(1)
		}
	}
}

// reply reads a variable while a message is being stored in it.
func reply() {
	m, err := wire.Marshal(&vote{1, 2})
	if err != nil {
		fmt.Println(err)
	}
	v := new(vote)
	done := make(chan bool)
	go func() {
		if v.Term > 5 {
			fmt.Println("odd")
		}
		hidden(func() { done <- true })
	}()
	hidden(func() { <-done })
	if err := m.Unmarshal(v); err != nil {
		fmt.Println(err)
	}
}

var shared int

// bystander has a race on a variable. Before and after it, both goroutines send and
// receive values of the same types.
func bystander() {
	send := func() {
		for _, v := range values(1) {
			m, err := wire.Marshal(v)
			if err != nil {
				fmt.Println(err)
			}
			for _, dst := range targets() {
				_ = m.Unmarshal(dst) // most types do not fit
			}
			_, _ = m.Hash(), m.Text(100)
			if _, err := new(wire.Stream).Write(io.Discard, v); err != nil {
				fmt.Println(err)
			}
		}
	}
	done := make(chan bool)
	go func() {
		shared = 1
		send()
		hidden(func() { done <- true })
	}()
	hidden(func() { <-done })
	send()
	shared = 2
}

func main() {
	labgob.Register(op{})
	labgob.Register(&vote{})
	switch os.Args[1] {
	case "clean":
		clean()
	case "long values":
		longValues()
	case "reply":
		reply()
	case "bystander cold":
		bystander()
	case "bystander warm":
		done := make(chan bool)
		go func() {
			for _, v := range values(1) {
				m, _ := wire.Marshal(v)
				for _, dst := range targets() {
					_ = m.Unmarshal(dst)
				}
			}
			hidden(func() { done <- true })
		}()
		hidden(func() { <-done })
		bystander()
	default:
		changeWhileSending(changes[os.Args[1]])
	}
}
