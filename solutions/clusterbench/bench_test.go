package main

import (
	"errors"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && servers[os.Args[1]] != nil {
		serve(servers[os.Args[1]], os.Args[2:])
	}
	os.Exit(m.Run())
}

// Each system executes requests, and its processes end by themselves.
func TestSystems(t *testing.T) {
	for _, k := range kinds {
		if strings.HasPrefix(k.name, "reference") {
			continue // the tests of lab cluster start it
		}
		t.Run(k.name, func(t *testing.T) {
			s, err := k.start(settings{}, t.TempDir())
			require.NoError(t, err)
			clients, err := s.connect(2)
			require.NoError(t, err)
			require.NoError(t, clients[0].put("x", "1"))
			for _, c := range clients {
				value, err := c.get("x")
				require.NoError(t, err)
				require.Equal(t, "1", value)
			}
			before, err := readClocks(s)
			require.NoError(t, err)
			require.Positive(t, before.servers)
			s.end()
			_, err = readClocks(s)
			require.Error(t, err)
		})
	}
}

// A memory is a system without processes, whose first requests fail.
type memory struct {
	mu       sync.Mutex
	failures int
	data     map[string]string
}

func (m *memory) connect(clients int) (all []client, err error) {
	for range clients {
		all = append(all, m)
	}
	return all, nil
}

func (m *memory) processes() []int { return nil }

func (m *memory) filled() error { return nil }

func (m *memory) end() {}

func (m *memory) put(key, value string) error {
	time.Sleep(time.Millisecond)
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.failures > 0 {
		m.failures--
		return errors.New("no leader")
	}
	m.data[key] = value
	return nil
}

func (m *memory) get(key string) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.data[key], nil
}

func TestResults(t *testing.T) {
	m := &memory{data: make(map[string]string), failures: 1}
	b := &bench{
		settings: settings{turn: 20 * time.Millisecond, rounds: 2, size: 10},
		systems: []running{
			{kind: kind{name: "memory"}, system: m},
			{kind: kind{name: "reader", readsOnly: true}, system: m},
		},
	}
	for _, task := range plan([]int{1, 4}, []int{50, 60}) {
		require.NoError(t, b.measure(task))
	}
	require.Len(t, m.data, 60)
	var out strings.Builder
	b.print(&out)
	require.Equal(t, 3+4, strings.Count(out.String(), "| memory")+strings.Count(out.String(), "| reader"))
	for _, r := range b.rows {
		require.Len(t, r.results, 2)
		if m := median(r.results); r.write {
			require.GreaterOrEqual(t, m.middle, 1.0)
			require.LessOrEqual(t, m.rate, 1000*float64(r.clients))
		}
	}
}
