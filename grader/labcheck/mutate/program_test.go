package mutate_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/mutate"
)

const program = `package lab

import (
	"sync"
	"time"
)

type Options struct {
	Slots int
	Wait  time.Duration
}

type counter struct {
	mu      sync.Mutex
	options Options
	sum     int
}

func (c *counter) reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sum, c.options = 0, Options{Slots: 3, Wait: time.Second}
}

func (c *counter) half() int { return c.sum / 2 }

func (c *counter) free() int {
	half := c.half()
	slots := c.options.Slots
	return slots - half
}

func (c *counter) add(n int) bool {
	time.Sleep(c.options.Wait)
	c.sum += n
	for i := 0; i < n; i++ {
		time.Sleep(3)
	}
	if c.sum >= c.options.Slots {
		return true
	}
	return false
}

func (c *counter) run() {
	for {
		if c.add(1) {
			return
		}
		if c.add(2) {
			return
		}
		c.reset()
	}
}

func (c *counter) wait() (int, bool) {
	c.mu.Lock()
	time.Sleep(0)
	c.mu.Unlock()
	return 17, false
}

func (c *counter) repeat() {
	for {
		c.add(9)
		c.reset()
	}
}
`

func TestChanges(t *testing.T) {
	files := map[string][]byte{"counter.go": []byte(program)}
	p, err := mutate.Load(t.Context(), ".", files, nil)
	require.NoError(t, err)
	usual := mutate.UsualValues(map[string][]byte{"a_test.go": []byte(`package lab
var a, b, c = Options{Slots: 3, Wait: 2*time.Second}, &api.Options{Slots: 4}, Options{Slots: 3, Wait: wait()}`)})
	require.Equal(t, map[string]string{"Slots": "3", "Wait": "2*time.Second"}, usual)

	all := p.Changes(usual)
	changed := make(map[string]string) // the line in the program, by the text of the change
	var refused []string
	for _, c := range all {
		result, ok := p.Apply(c)
		if !ok {
			refused = append(refused, c.Text)
			continue
		}
		changed[c.Text] = strings.TrimSpace(strings.Split(string(result["counter.go"]), "\n")[c.Line-1])
	}
	const reset = " = 0, Options{Slots: 3, Wait: time.Second}"
	require.Subset(t, changed, map[string]string{
		"c.sum >= c.options.Slots → c.sum > c.options.Slots": "if c.sum > c.options.Slots {",
		"c.sum >= c.options.Slots → true":                    "if true {",
		"c.options.Slots → 3":                                "if c.sum >= 3 {",
		"c.options.Wait → 2*time.Second":                     "time.Sleep(2*time.Second)",
		"time.Sleep(c.options.Wait) ↔ c.sum += n":            "c.sum += n",
		"false → true":                                       "return 17, true",
		"3 → 2":                                              "time.Sleep(2)",
		"Slots: 3 → not set":                                 "c.sum, c.options = 0, Options{Wait: time.Second}",

		"for i := 0; i < n; i++ → at most 10 turns": "changeTurns := 0; " +
			"for i := 0; i < n; i++ { if changeTurns++; changeTurns > 10 { break };",
		"c.sum, c.options" + reset + " → _, c.options" + reset: "_, c.options" + reset,
	})
	require.Contains(t, changed, "if c.add(2) { return } ↔ c.reset()")
	for _, same := range []string{
		"half := c.half() ↔ slots := c.options.Slots", "if c.add(1) { return } ↔ if c.add(2) { return }",
		"c.add(9) ↔ c.reset()", "c.mu.Lock() ↔ time.Sleep(0)", "time.Sleep(0) ↔ c.mu.Unlock()", "17 → 18",
	} {
		require.NotContains(t, changed, same)
	}
	require.NotContains(t, slices.Collect(maps.Values(changed)), "time.Sleep(1)")
	require.Contains(t, refused, "if c.sum >= c.options.Slots { return true } ↔ return false")

	drawn := p.Draw(all, 12, 1)
	require.Len(t, drawn, 12)
	require.Equal(t, drawn, p.Draw(p.Changes(usual), 12, 1))
	kinds := make(map[string]int)
	for _, c := range drawn {
		kinds[c.Kind]++
	}
	require.Equal(t, map[string]int{
		mutate.Comparison: 2,
		mutate.Constant:   2,
		mutate.Field:      2,
		mutate.Option:     2,
		mutate.Order:      2,
		mutate.Turns:      2,
	}, kinds)
	require.Len(t, p.Draw(all, len(all), 1), len(all)-len(refused))
}
