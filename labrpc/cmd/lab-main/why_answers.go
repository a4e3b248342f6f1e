package main

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/why"
)

const (
	processors = 2 // the number that the time limits assume; a single answer does not always use both
	slowdown   = 6 // an answer may take this many times longer: two searches run at once, on a busy machine

	minAnswerTime = 400 * time.Millisecond // the shortest and the longest time for one of several answers
	maxAnswerTime = 2500 * time.Millisecond
)

// answer returns the answer for a statement, and keeps it. It takes at most this time. If the machine was busy
// and nothing was found, it searches again.
func (c *explainer) answer(ctx context.Context, number int, limit time.Duration) (why.Answer, error) {
	if a := c.results.Experiment(number).Answer; a != nil && c.final(a, limit) {
		return *a, nil
	}
	engine := c.engine
	engine.Time = limit
	engine.Slow = slowdown
	if c.limit > 0 {
		engine.Slow = 1 // the student's limit is real time
	}
	a, err := engine.Why(ctx, number)
	if err != nil || ctx.Err() != nil {
		return why.Answer{}, errors.Join(err, ctx.Err())
	}
	if err := c.save(&a); err != nil {
		return why.Answer{}, err
	}
	c.mu.Lock()
	c.spent += a.Tried.Used
	c.mu.Unlock()
	c.results.AddAnswer(a)
	for _, st := range c.code.Same(a.Statement) {
		same := a
		same.Statement = st
		c.results.AddAnswer(same)
	}
	return a, c.results.Save()
}

// final reports whether a known answer needs no further search. If a page has found nothing in the short time
// for each of its lines, a question about the line continues.
func (c *explainer) final(a *why.Answer, limit time.Duration) bool {
	switch {
	case a.Kind != why.Nothing && a.Kind != why.Unreached:
		return true
	case c.limit > 0 || a.Tried.Busy || a.Unfinished():
		return false
	}
	return c.engine.First != "" || a.Tried.Time >= limit/3
}

// share returns the time for the next answer, if n are missing and whole is the usual time for all. This is
// what the runs need on a machine that is not busy, but the limit of a student is real time.
func (c *explainer) share(whole time.Duration, n int) time.Duration {
	if c.limit > 0 {
		return max(minAnswerTime, (c.limit-time.Since(c.began))/time.Duration(n))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(minAnswerTime, (whole-c.spent/processors)/time.Duration(n))
}

// answers returns the answers for several statements, which share what is left of the time. It looks for two at
// the same time, because a single search does not always use both processors. done is called after each answer,
// with their number so far.
func (c *explainer) answers(ctx context.Context, all []leaveout.Statement, whole time.Duration,
	done func(n int) error) ([]why.Answer, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	answers := make([]why.Answer, len(all))
	var mu sync.Mutex // protects left and the calls of done
	left := len(all)
	one := func(i int) {
		mu.Lock()
		var limit time.Duration
		if c.limit > 0 {
			limit = c.share(whole, (left+1)/2) // two searches share the real time
		} else {
			limit = min(c.share(whole, left), maxAnswerTime)
		}
		mu.Unlock()
		var err error
		if answers[i], err = c.answer(ctx, all[i].Number, limit); err != nil {
			cancel(err)
			return
		}
		mu.Lock()
		defer mu.Unlock()
		left--
		if err := done(len(all) - left); err != nil {
			cancel(err)
		}
	}
	var workers sync.WaitGroup
	slots := make(chan struct{}, 2)
	var same []int // the statements that share the answer of an earlier one
	for i, st := range all {
		if ctx.Err() != nil {
			break
		}
		isEarlier := func(other leaveout.Statement) bool { return slices.Contains(all[:i], other) }
		if slices.ContainsFunc(c.code.Same(st), isEarlier) {
			same = append(same, i)
			continue
		}
		slots <- struct{}{}
		workers.Go(func() {
			one(i)
			<-slots
		})
	}
	workers.Wait()
	for _, i := range same {
		one(i)
	}
	return answers, context.Cause(ctx)
}
