package order

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Limits are the limits of a run. Zero means the default.
type Limits struct {
	Virtual time.Duration // the limit of virtual time; default 10 minutes
	Real    time.Duration // the limit of real time; default 60 s, and at most 10 s for a run in real time
	Events  int64         // the limit of events; default 5 million
}

// Over returns l with its zero limits taken from base.
func (l Limits) Over(base Limits) Limits {
	return Limits{
		Virtual: cmp.Or(l.Virtual, base.Virtual),
		Real:    cmp.Or(l.Real, base.Real),
		Events:  cmp.Or(l.Events, base.Events),
	}
}

// String returns the limits that are set, in the form of the flag -sim.budget.
func (l Limits) String() string {
	var parts []string
	if l.Virtual != 0 {
		parts = append(parts, fmt.Sprint("virtual=", l.Virtual))
	}
	if l.Real != 0 {
		parts = append(parts, fmt.Sprint("real=", l.Real))
	}
	if l.Events != 0 {
		parts = append(parts, fmt.Sprint("events=", l.Events))
	}
	return strings.Join(parts, ",")
}

func parseLimits(s string) (l Limits, err error) {
	if s == "" {
		return l, nil
	}
	for part := range strings.SplitSeq(s, ",") {
		name, value, _ := strings.Cut(part, "=")
		switch name {
		case "virtual":
			l.Virtual, err = parseDuration(part, value)
		case "real":
			l.Real, err = parseDuration(part, value)
		case "events":
			if l.Events, err = strconv.ParseInt(value, 10, 64); err != nil || l.Events <= 0 {
				err = fmt.Errorf("%q must give a positive number of events, such as events=5000000", part)
			}
		default:
			err = fmt.Errorf("%q must be virtual=DURATION, real=DURATION or events=NUMBER", part)
		}
		if err != nil {
			return Limits{}, err
		}
	}
	return l, nil
}

func parseDuration(part, value string) (time.Duration, error) {
	d, err := time.ParseDuration(value)
	if err != nil || d <= 0 {
		return 0, fmt.Errorf("%q must give a positive duration, such as 90s or 10m", part)
	}
	return d, nil
}
