package plot_test

import (
	"fmt"
	"testing"

	"distlabs/solutions/plot"
)

// terms returns entries that show their terms.
func terms(list ...int) (entries []plot.Entry) {
	for _, term := range list {
		entries = append(entries, plot.Entry{Text: fmt.Sprint(term), Colour: term})
	}
	return entries
}

// snapshot returns a snapshot of so many entries, followed by other entries.
func snapshot(text string, covers int, rest ...plot.Entry) []plot.Entry {
	return append([]plot.Entry{{Text: text, Covers: covers}}, rest...)
}

func TestLogsOfFollowers(t *testing.T) {
	figure(t, "lab4-logs", plot.DrawLogs("the logs of a leader and two followers", 6,
		plot.Log{Name: "leader", Entries: terms(1, 1, 1, 3, 3, 3)},
		plot.Log{Name: "follower 1", Entries: terms(1, 1, 1, 3), Note: "lacks two entries"},
		plot.Log{Name: "follower 2", Entries: terms(1, 1, 2, 2, 2), Note: "differs from index 3 on"},
	))
}

func TestLogsWithAnOldEntry(t *testing.T) {
	figure(t, "lab4-overwritten", plot.DrawLogs("an entry that a majority has stored can be overwritten", 3,
		plot.Log{Name: "server 1", Entries: terms(1, 2, 4), Note: "leader of term 4"},
		plot.Log{Name: "server 2", Entries: terms(1, 2)},
		plot.Log{Name: "server 3", Entries: terms(1, 2)},
		plot.Log{Name: "server 4", Entries: terms(1)},
		plot.Log{Name: "server 5", Entries: terms(1, 3), Note: "can still be elected"},
	))
}

func TestLogsWithASnapshot(t *testing.T) {
	const text = "snapshot: index 4, term 2"
	figure(t, "lab4-snapshot", plot.DrawLogs("a snapshot replaces the beginning of a log", 6,
		plot.Log{Name: "leader, before", Entries: terms(1, 1, 2, 2, 3, 3)},
		plot.Log{Name: "leader, after", Entries: snapshot(text, 4, terms(3, 3)...)},
		plot.Log{Name: "follower", Entries: terms(1, 1), Note: "needs the snapshot"},
	))
}

func TestLogsWithConfigurations(t *testing.T) {
	command := plot.Entry{Text: "command"}
	joint := plot.Entry{Text: "C_old,new", Colour: 2}
	final := plot.Entry{Text: "C_new", Colour: 3}
	figure(t, "lab4-joint", plot.DrawLogs("the log of a leader during a change of the configuration", 4,
		plot.Log{Name: "step 1", Entries: []plot.Entry{command}, Note: "majority of old servers"},
		plot.Log{Name: "step 2", Entries: []plot.Entry{command, joint, command}, Note: "both majorities"},
		plot.Log{
			Name:    "step 3",
			Entries: []plot.Entry{command, joint, command, final},
			Note:    "majority of new servers",
		},
	))
}

func TestLogsOfAService(t *testing.T) {
	command := func(text string) plot.Entry { return plot.Entry{Text: text, Colour: 3} }
	last := command(`Get(x)`)
	figure(t, "lab5-snapshot", plot.DrawLogs("a snapshot of the service replaces three commands", 4,
		plot.Log{Name: "before", Entries: []plot.Entry{
			command(`Put(x, a)`), command(`Append(x, b)`), command(`Append(x, c)`), last,
		}},
		plot.Log{Name: "after", Entries: snapshot(`x = "abc", version 3; sessions; index 3`, 3, last)},
	))
}
