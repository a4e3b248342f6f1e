package labrpc

import (
	"fmt"
	"math/bits"
	"time"
)

// A Delay is a probability distribution of delays. The zero Delay is no delay.
//
// Random delays are computed with integers only, so that a seed gives the same
// delays on every processor.
type Delay struct {
	Min, Max time.Duration // the limits of the delay

	shape        shape
	mean, spread time.Duration // not for the shape uniform
}

type shape uint8

const (
	uniform shape = iota
	normal
	exponential
)

// Fixed returns a delay that is always d.
func Fixed(d time.Duration) Delay { return Delay{Min: d, Max: d} }

// Uniform returns delays between min and max with equal probability.
func Uniform(min, max time.Duration) Delay { return Delay{Min: min, Max: max} }

// Normal returns delays with a normal distribution. Delays below 0 become 0, and
// delays above mean+10·stddev become that value. If stddev is not much smaller than
// mean, the average is therefore larger than mean, and the standard deviation
// smaller than stddev.
func Normal(mean, stddev time.Duration) Delay {
	return Delay{
		Min:    max(0, mean-tails*stddev),
		Max:    max(0, mean+tails*stddev),
		shape:  normal,
		mean:   mean,
		spread: stddev,
	}
}

// Exponential returns delays with an exponential distribution. Delays above
// 20·mean, one in 500 million, become that value.
func Exponential(mean time.Duration) Delay {
	return Delay{Max: longest * mean, shape: exponential, mean: mean}
}

const (
	tails   = 10 // the largest distance from the mean, in standard deviations
	longest = 20 // the largest value, in means
)

func (d Delay) String() string {
	switch {
	case d.shape == normal:
		return fmt.Sprintf("%v ± %v", d.mean, d.spread)
	case d.shape == exponential:
		return fmt.Sprintf("exponential, %v on average", d.mean)
	case d.Min == d.Max:
		return d.Min.String()
	}
	return fmt.Sprintf("%v–%v", d.Min, d.Max)
}

//go:norace
func (d Delay) draw(c *chance) time.Duration {
	switch {
	case d.Max <= d.Min:
		return d.Min
	case d.shape == normal:
		z, negative := c.normal()
		by := z.times(d.spread)
		if negative {
			by = -by
		}
		return min(max(d.mean+by, d.Min), d.Max)
	case d.shape == exponential:
		return c.exponential().times(d.mean)
	}
	return d.Min + time.Duration(c.below(uint64(d.Max-d.Min)+1))
}

// fixed is a non-negative number in units of 2⁻³².
type fixed uint64

const one fixed = 1 << 32

// times returns f·d. d must not be negative, and the result must fit.
//
//go:norace
func (f fixed) times(d time.Duration) time.Duration {
	hi, lo := bits.Mul64(uint64(f), uint64(d))
	return time.Duration(hi<<32 | lo>>32)
}

// exponential returns a random number from the exponential distribution with mean
// 1, at most longest.
//
// It only compares uniform random numbers (J. von Neumann, Various techniques used
// in connection with random digits, 1951). Take numbers as long as they decrease.
// If their count is odd, the first of them has the density e⁻ˣ/(1-1/e) on [0, 1).
// Each sequence with an even count before it adds 1.
//
//go:norace
func (c *chance) exponential() fixed {
	for whole := range fixed(longest) {
		first := c.next()
		length := 1
		for last := first; ; length++ {
			u := c.next()
			if u >= last {
				break
			}
			last = u
		}
		if length%2 == 1 {
			return whole*one + fixed(first>>32)
		}
	}
	return longest * one
}

// normal returns a random number from the standard normal distribution: its
// absolute value, at most tails, and its sign.
//
// It draws an exponential number x and keeps it with probability e^(-(x-1)²/2).
// This is the probability that another exponential number is at least (x-1)²/2.
//
//go:norace
func (c *chance) normal() (size fixed, negative bool) {
	for {
		x, y := c.exponential(), c.exponential()
		off := x - one
		if x < one {
			off = one - x
		}
		hi, lo := bits.Mul64(uint64(off), uint64(off)) // off² in units of 2⁻⁶⁴
		if y >= fixed(hi<<31|lo>>33) && x <= tails*one {
			return x, c.next()&1 == 1
		}
	}
}
