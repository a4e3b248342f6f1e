package report

import "fmt"

// A histogram shows the distribution of points. Its widths are in percent, so that it fits every screen. Its heights
// are in pixels, so that its text is equally large on every screen.
type histogram struct {
	Height int // of the whole drawing
	Base   int // the y of the axis
	Bars   []histogramBar
	Ticks  []histogramTick
	Median histogramTick
}

// A histogramBar counts the students whose points are in [From, To). The last bar includes To.
type histogramBar struct {
	From, To string // points
	Count    int
	X, Width float64
	Y        int // its top
	Height   int
}

// Middle returns the x of the text above the bar.
func (b histogramBar) Middle() float64 { return b.X + b.Width/2 }

// A histogramTick is a number below the axis.
type histogramTick struct {
	X      float64
	Label  string
	Anchor string // of the text: start, middle or end
}

const histogramBars = 10

// The heights of the highest bar, in pixels.
const (
	labBarHeight  = 110
	partBarHeight = 36
)

// histogramOf returns the histogram of sorted points. most is the maximum of the points, and high is the height of the
// tallest bar in pixels.
func histogramOf(points []float64, most, high int) *histogram {
	const top, below, gap = 20, 22, 0.6
	h := &histogram{Base: top + high, Height: top + high + below, Bars: make([]histogramBar, histogramBars)}
	bound := func(i int) string { return fmt.Sprintf("%.4g", float64(i*most)/histogramBars) }
	highest := 0
	for i := range h.Bars {
		h.Bars[i] = histogramBar{
			From:  bound(i),
			To:    bound(i + 1),
			X:     100*float64(i)/histogramBars + gap,
			Width: 100.0/histogramBars - 2*gap,
		}
	}
	for _, p := range points {
		bar := &h.Bars[min(int(p*histogramBars)/max(1, most), histogramBars-1)]
		bar.Count++
		highest = max(highest, bar.Count)
	}
	for i := range h.Bars {
		b := &h.Bars[i]
		b.Height = max(b.Count*high/max(1, highest), min(b.Count, 2)) // a single student is visible
		b.Y = h.Base - b.Height
	}
	for i := range histogramBars + 1 {
		h.Ticks = append(h.Ticks, tick(100*float64(i)/histogramBars, bound(i)))
	}
	middle := median(points)
	h.Median = tick(min(100, 100*middle/float64(max(1, most))), fmt.Sprintf("%.4g", middle))
	return h
}

// tick returns a number below the axis. At the ends of the axis it does not extend beyond them.
func tick(x float64, label string) histogramTick {
	anchor := "middle"
	switch {
	case x < 5:
		anchor = "start"
	case x > 95:
		anchor = "end"
	}
	return histogramTick{X: x, Label: label, Anchor: anchor}
}
