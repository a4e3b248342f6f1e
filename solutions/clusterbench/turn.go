package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/shirou/gopsutil/v4/cpu"
	"github.com/shirou/gopsutil/v4/process"
)

// A result describes one turn, or the median of several.
type result struct {
	rate      float64 // operations per second
	middle    float64 // the median of their times in ms
	slow      float64 // the 99th percentile
	processor float64 // the processor time of the servers for each operation, in µs
	clients   float64 // the same of the clients
	others    float64 // the share of the processors that other work has used
}

func (r result) String() string {
	return fmt.Sprintf("%7.0f/s, median %.2f ms, 99 %% in %.2f ms, "+
		"processor %.0f µs and %.0f µs for the client, other work %.0f %%",
		r.rate, r.middle, r.slow, r.processor, r.clients, 100*r.others)
}

// median returns the median of each field.
func median(results []result) (m result) {
	for _, field := range []func(*result) *float64{
		func(r *result) *float64 { return &r.rate },
		func(r *result) *float64 { return &r.middle },
		func(r *result) *float64 { return &r.slow },
		func(r *result) *float64 { return &r.processor },
		func(r *result) *float64 { return &r.clients },
		func(r *result) *float64 { return &r.others },
	} {
		var values []float64
		for _, r := range results {
			values = append(values, *field(&r))
		}
		slices.Sort(values)
		*field(&m) = (values[(len(values)-1)/2] + values[len(values)/2]) / 2
	}
	return m
}

// turn lets clients send one request after the other for some time.
func turn(s system, t task, o settings) (r result, err error) {
	clients, err := s.connect(t.clients)
	if err != nil {
		return r, err
	}
	if err := each(clients, func(i int, c client) error { return c.put(key(i%t.keys), value(o.size)) }); err != nil {
		return r, err // each client has found the leader
	}
	before, err := readClocks(s)
	if err != nil {
		return r, err
	}
	began := time.Now()
	times := make([][]time.Duration, len(clients))
	err = each(clients, func(i int, c client) error {
		for last := began; last.Sub(began) < o.turn; {
			if err := do(c, t, o.size); err != nil {
				return err
			}
			now := time.Now()
			times[i] = append(times[i], now.Sub(last))
			last = now
		}
		return nil
	})
	took := time.Since(began)
	if err != nil {
		return r, err
	}
	after, err := readClocks(s)
	if err != nil {
		return r, err
	}
	all := slices.Concat(times...)
	slices.Sort(all)
	n := float64(len(all))
	used := after.minus(before)
	return result{rate: n / took.Seconds(), middle: ms(all[len(all)/2]), slow: ms(all[len(all)*99/100]),
		processor: used.servers * 1e6 / n, clients: used.self * 1e6 / n,
		others: max(0, used.busy-used.servers-used.self) / used.total}, nil
}

func ms(d time.Duration) float64 { return d.Seconds() * 1000 }

// do executes one request.
func do(c client, t task, size int) error {
	k := key(rand.IntN(t.keys))
	if t.write {
		return c.put(k, value(size))
	}
	v, err := c.get(k)
	if err == nil && len(v) != size {
		return fmt.Errorf("%s has a value of %d bytes, and not of %d", k, len(v), size)
	}
	return err
}

func key(i int) string { return fmt.Sprintf("key%07d", i) }

// value returns a part of a long random text, which costs little time.
func value(size int) string {
	at := rand.IntN(len(noise) / 2)
	return noise[at : at+size]
}

var noise = func() string {
	var b strings.Builder
	for range 1 << 16 {
		fmt.Fprintf(&b, "%016x", rand.Uint64())
	}
	return b.String()
}()

// each calls f for all clients at the same time. It returns the first error.
func each(clients []client, f func(i int, c client) error) error {
	errs := make([]error, len(clients))
	var all sync.WaitGroup
	for i, c := range clients {
		all.Go(func() { errs[i] = f(i, c) })
	}
	all.Wait()
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// fill adds keys until there are so many.
func (r *running) fill(keys, size int) error {
	if keys <= r.keys {
		return nil
	}
	clients, err := r.connect(256)
	if err != nil {
		return err
	}
	var next atomic.Int64
	next.Store(int64(r.keys))
	err = each(clients, func(_ int, c client) error {
		for {
			k := int(next.Add(1)) - 1
			if k >= keys {
				return nil
			}
			if err := c.put(key(k), value(size)); err != nil {
				return err
			}
		}
	})
	if err != nil {
		return err
	}
	r.keys = keys
	return r.filled()
}

// clocks are processor times in seconds.
type clocks struct{ servers, self, busy, total float64 }

func (c clocks) minus(d clocks) clocks {
	return clocks{c.servers - d.servers, c.self - d.self, c.busy - d.busy, c.total - d.total}
}

func readClocks(s system) (c clocks, err error) {
	all, err := cpu.Times(false)
	if err != nil || len(all) != 1 {
		return c, errors.Join(errors.New("the processor time is unknown"), err)
	}
	a := all[0]
	c.busy = a.User + a.System + a.Nice + a.Irq + a.Softirq + a.Steal
	c.total = c.busy + a.Idle + a.Iowait
	for _, pid := range s.processes() {
		t, err := processorTime(pid)
		if err != nil {
			return c, fmt.Errorf("a server has ended: %w", err)
		}
		c.servers += t
	}
	c.self, err = processorTime(os.Getpid())
	return c, err
}

// processorTime returns the processor time that a process has used, in seconds.
func processorTime(pid int) (float64, error) {
	p, err := process.NewProcess(int32(pid))
	if err != nil {
		return 0, err
	}
	t, err := p.Times()
	if err != nil {
		return 0, err
	}
	return t.User + t.System, nil
}
