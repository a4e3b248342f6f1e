package why

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
)

// Each line of the program has the expected answer after "//=", unless an experiment is necessary.
const program = `package raft //= declared

import ("strconv"; "time") //= declared

type server struct { //= declared
	mu   lock //= declared
	env  env
	term int //= declared
}

// run waits for the next election. //= This line contains no code.

func (s *server) run() { //= declared
	for s.next() > 0 {
		s.env.Logf("tick %d", len("x"), strconv.Itoa(1)) //= This line only affects what appears in the output and the diagram.
		time.Sleep(time.Second) //= Without this line, the loop in lines 14 to 17 would never pause, so virtual time would stop.
	}
	for i := 0; i < 3; i++ {
		time.Sleep(time.Second)
	}
	for {
		time.Sleep(time.Second)
		s.env.Clock().Sleep(time.Second)
	}
}

func (s *server) next() int { //= declared
	s.mu.Lock()
	defer s.mu.Unlock()
	old, _ := s.term, 0 //= declared
	s.term++
	s.env.Logf("next %d", s.term)
	return old //= declared
}

// Vote handles a request.

// Vote is called over the network.
func (s *server) Vote() { //= declared
	s.next()
	call("server.Vote")
	s.lock()
	s.unlock()
}

func (s *server) lock()   { s.mu.Lock() } //= declared
func (s *server) unlock() { s.mu.Unlock() } //= declared

// set has a lock of its own.
func (s *server) set(n int) { //= declared
	s.mu.Lock()
	s.mu.Unlock() //= Without this line, s.mu would stay locked. The code after it would run with the lock held, and the next Lock would block forever.
	s.term = n
}

func (s *server) wait() {
	s.mu.Lock()
	s.mu.Unlock() //= Without this line, s.mu would stay locked while line 59 waits, and the next Lock would block forever.
	time.Sleep(time.Second)
}

func (s *server) first(a, b chan int) int {
	select { //= declared
	case n := <-a: //= declared
		return n //= declared
	case n := <-b:
		s.term = n
		return n
	}
}

func (s *server) change() int { //= declared
	// Your code here (4E).
	return 0 //= declared
}

func (s *server) wake() { //= declared
	// Your code here (4E).
}

type queue struct{ env env }

func (q *queue) fetch() {
	for {
		if !q.env.Call("next") {
			return
		}
	}
}
`

func TestStated(t *testing.T) {
	var code []string
	for line := range strings.Lines(program) {
		text, _, _ := strings.Cut(line, "//=")
		code = append(code, strings.TrimRight(text, " \n"))
	}
	p, err := NewProgram(source.New(map[string][]byte{"raft.go": []byte(strings.Join(code, "\n"))}))
	require.NoError(t, err)
	for i, line := range strings.Split(program, "\n") {
		_, want, _ := strings.Cut(line, "//= ")
		if want == "" {
			continue
		}
		if want == "declared" {
			want = "This line cannot be left out, because the program might not compile without it."
		}
		got := p.Declared("raft.go", i+1, 0)
		if got == "" {
			st, ok := p.At("raft.go", i+1, 0)
			require.True(t, ok)
			got = p.Stated(st)
		}
		assert.Equal(t, want, got, "line %d: %s", i+1, line)
	}
	pair := func(line int) (lines []int) {
		st, _ := p.At("raft.go", line, 0)
		for _, n := range p.pair(st) {
			lines = append(lines, p.Statement(n).Line)
		}
		return lines
	}
	require.Equal(t, []int{28, 29}, pair(29))
	require.Equal(t, []int{42, 43}, pair(42), "functions that only lock or unlock")
	require.Equal(t, []int{46, 47}, pair(46))
	require.Equal(t, []int{51, 52}, pair(52))
	require.Nil(t, pair(31))
	fetch, _ := p.At("raft.go", 85, 0)
	require.Contains(t, fetch.Text, "if !q.env.Call")
	require.Empty(t, p.Stated(fetch),
		"without it, the loop does not end, but the reason for the condition is another one")
	require.Equal(t, 50, p.Described("raft.go", 49), "a comment belongs to the code after it")
	require.Equal(t, 35, p.Described("raft.go", 35))
}
