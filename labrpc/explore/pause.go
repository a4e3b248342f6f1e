package explore

import (
	"hash/fnv"
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

// A Place is where goroutines can stop: between two critical sections of the program.
type Place struct {
	Name string // "after Unlock at election.go:113"
	hash uint64
}

// NewPlace returns the place with a name.
func NewPlace(name string) *Place {
	h := fnv.New64a()
	h.Write([]byte(name))
	return &Place{name, h.Sum64()}
}

// A Pauser decides whether a goroutine stops. A [Strategy] can be one.
type Pauser interface {
	// Pause returns how long a goroutine that has reached a place stops there, or 0. node returns the goroutine's node,
	// or [trace.Nobody] if the goroutine cannot stop now.
	Pause(at *Place, now time.Duration, node func() int) time.Duration
}

// Pauses selects pauses at random. A goroutine stops at the first visit to a place in half of the runs, at the second
// visit in a third, and so on. So a place that is seldom visited gets about as many pauses as one in a loop.
type Pauses struct {
	seed    uint64
	longest uint64             // the longest pause is 2^longest ms
	places  map[uint64]visited // by hash
	only    []string           // the names of the places that have pauses; nil means all
	weight  uint64             // the n-th visit pauses with the probability weight/(n+weight)
}

// A visited place has had n visits.
type visited struct {
	n     uint64
	again time.Duration // when it can have the next pause
}

// NewPauses returns the pauses of a run. The longest one is 2^longest ms.
func NewPauses(seed uint64, longest int) *Pauses {
	return &Pauses{seed: seed, longest: uint64(longest), places: make(map[uint64]visited), weight: 1}
}

// Only limits the pauses to the places with these names, and returns p. The fewer places there are, the more pauses
// each one gets.
func (p *Pauses) Only(names []string) *Pauses {
	p.only = names
	p.weight = uint64(1 + focus/len(names))
	return p
}

// focus is the weight that the places of Only share. A run has about a hundred places.
const focus = 100

// Pause implements [Pauser].
func (p *Pauses) Pause(at *Place, now time.Duration, node func() int) (length time.Duration) {
	if p.only != nil && !slices.Contains(p.only, at.Name) {
		return 0
	}
	v := p.places[at.hash]
	v.n++
	random := mixed(p.seed ^ at.hash ^ v.n<<40)
	if random%(v.n+p.weight) < p.weight && now >= v.again && node() >= 0 {
		random = mixed(random)
		shortest := uint64(1) << (random >> 32 % p.longest)
		length = time.Duration(shortest+random>>40%shortest) * time.Millisecond
		v.again = now + 2*length
	}
	p.places[at.hash] = v
	return length
}

// mixed returns a hash of x (splitmix64).
func mixed(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// pausing adds pauses to a strategy.
type pausing struct {
	Strategy
	*Pauses
}

// CanPause reports whether goroutines may stop in the run. If not, the caller should not call Pause: finding the place
// of a goroutine at each lock takes longer than the rest of the run.
func (s *Scheduler) CanPause() bool {
	strategy, ok := s.strategy.(interface{ canPause() bool })
	return ok && strategy.canPause()
}

func (pausing) canPause() bool { return true }

func (s *Script) canPause() bool {
	return slices.ContainsFunc(s.Steps, func(step Step) bool { return step.Kind == Pause })
}

// Pause lets the strategy of the run decide whether a goroutine stops.
func (s *Scheduler) Pause(at *Place, now time.Duration, node func() int) time.Duration {
	p, ok := s.strategy.(Pauser)
	if !ok || s.before < 0 || s.ended != nil {
		return 0
	}
	return p.Pause(at, now, node)
}

// pauseOf returns the step of a pause.
func pauseOf(e *trace.Event) (step Step, ok bool) {
	place, length := e.Pause()
	step = Step{Kind: Pause, At: e.At, From: e.Node, To: e.Node, Method: place, Arg: length, Summary: e.Text}
	return step, place != ""
}

// Pause implements [Pauser]. The next steps of the script can be pauses: those that follow a message are reached
// before the next one arrives.
func (s *Script) Pause(at *Place, now time.Duration, node func() int) time.Duration {
	for i := s.next; i < len(s.Steps) && s.Steps[i].Kind == Pause; i++ {
		step := &s.Steps[i]
		early := step.At != Soon && now+late < step.At+s.delay
		if step.Method != at.Name || s.paused[i] || early || node() != step.To {
			continue
		}
		length, err := time.ParseDuration(step.Arg)
		if err != nil {
			continue
		}
		if s.paused == nil {
			s.paused = make(map[int]bool)
		}
		s.paused[i] = true
		return length
	}
	return 0
}
