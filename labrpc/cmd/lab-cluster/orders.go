package main

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/internal/say"
)

// An action is a command that changes a running cluster, or prints its state.
type action func(c *control.Client, out io.Writer, args []string) error

// orders are the actions of "lab cluster", by name.
var orders = map[string]action{
	"status":    status,
	"kill":      withLosses(forNodes((*control.Client).Kill, "has been killed.")),
	"start":     forNodes((*control.Client).Start, "is running again."),
	"add":       add,
	"leave":     forNodes((*control.Client).Leave, "has left and shut down."),
	"restart":   withLosses(forNodes((*control.Client).Restart, "is now running your current code.")),
	"pause":     forNodes((*control.Client).Pause, "is paused."),
	"resume":    forNodes((*control.Client).Resume, "continues."),
	"partition": partition,
	"heal": func(c *control.Client, out io.Writer, args []string) error {
		if len(args) > 0 {
			return errors.New("heal takes no arguments")
		}
		if err := c.Partition(); err != nil {
			return err
		}
		fmt.Fprintln(out, "All nodes can reach each other.")
		return nil
	},
}

// forNodes returns a command that executes an order for each of the given nodes.
func forNodes(order func(*control.Client, int) error, done string) action {
	return func(c *control.Client, out io.Writer, args []string) error {
		s, err := c.Status()
		if err != nil {
			return err
		}
		nodes, err := read(strings.Join(args, ","), s.Services)
		if err != nil {
			return err
		}
		if len(nodes) == 0 {
			return errors.New("missing node number; nodes are numbered from 0")
		}
		var last error
		for _, n := range nodes {
			err := order(c, n)
			if err != nil && last != nil && err.Error() == last.Error() {
				break // the reason is not this node
			}
			if err != nil {
				last = errors.Join(last, err)
				continue
			}
			fmt.Fprintln(out, capital(control.NameOf(n, s.Services)), done)
		}
		return last
	}
}

// withLosses returns a command that also prints which files it has lost.
func withLosses(order action) action {
	return func(c *control.Client, out io.Writer, args []string) error {
		before, err := c.Status()
		if err != nil {
			return err
		}
		failed := order(c, out, args) // perhaps only for some nodes
		s, err := c.Status()
		files := slices.DeleteFunc(s.Lost, func(file string) bool { return slices.Contains(before.Lost, file) })
		if len(files) > 0 {
			fmt.Fprintln(out, lost(files))
		}
		return errors.Join(failed, err)
	}
}

// add adds nodes, one unless their number is given.
func add(c *control.Client, out io.Writer, args []string) error {
	count := 1
	if len(args) > 0 {
		var err error
		if count, err = strconv.Atoi(args[0]); err != nil || count < 1 || len(args) > 1 {
			return errors.New("add takes at most one argument: the number of nodes to add")
		}
		if s, err := c.Status(); err != nil {
			return err
		} else if n := len(s.Nodes); count > 1 && n+count > maxNodes {
			return fmt.Errorf("there are %d nodes, and a cluster can have at most %d", n, maxNodes)
		}
	}
	for range count {
		node, err := c.Add()
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "Added node %d.\n", node)
	}
	return nil
}

// partition separates the nodes into sides, such as "0 1,2". The others form one more side.
func partition(c *control.Client, out io.Writer, args []string) error {
	if len(args) == 0 {
		return errors.New("specify which nodes to cut off, for example: lab cluster partition 0")
	}
	s, err := c.Status()
	if err != nil {
		return err
	}
	var sides [][]int
	for _, arg := range args {
		side, err := read(arg, s.Services)
		if err != nil {
			return err
		}
		sides = append(sides, side)
	}
	if err := c.Partition(sides...); err != nil {
		return err
	}
	s, err = c.Status()
	fmt.Fprintln(out, "Only nodes on the same side can reach each other:", s.Sides())
	return err
}

// A column of the table that status prints. It is omitted if value returns "" for all nodes.
type column struct {
	title string
	value func(n control.Node) string
}

// columns returns the columns for these nodes. The lab's own columns follow the term.
func columns(nodes []control.Node) []column {
	all := []column{{"term", func(n control.Node) string { return positive(n.Term) }}}
	for _, n := range nodes {
		for _, v := range n.Columns {
			if !slices.ContainsFunc(all, func(c column) bool { return c.title == v.Name }) {
				all = append(all, column{v.Name, func(n control.Node) string { return text(n.Columns, v.Name) }})
			}
		}
	}
	return append(all,
		column{"starts", func(n control.Node) string { return positive(n.Life) }},
		column{"process", func(n control.Node) string { return positive(n.Process) }},
		column{"address", func(n control.Node) string { return n.Address }})
}

// text returns the text of the value with this name, or "".
func text(values []control.Value, name string) string {
	for _, v := range values {
		if v.Name == name {
			return v.Text
		}
	}
	return ""
}

func positive(n int) string {
	if n <= 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// status prints the state of the cluster.
func status(c *control.Client, out io.Writer, args []string) error {
	s, err := c.MeasuredStatus()
	if err != nil {
		return err
	}
	lines := []string{"node\tstate"}
	for i, n := range s.Nodes {
		leader := s.Services[control.ServiceOf(i, s.Services)].Leader
		state := "up"
		switch {
		case !n.Here:
			state = "on another computer"
		case !n.Up:
			state = "down"
		case n.Paused:
			state = "paused"
		case n.Leader && leader >= 0 && n.Term == s.Nodes[leader].Term:
			state = s.Title
		}
		lines = append(lines, strings.TrimPrefix(n.Name, "node ")+"\t"+state)
	}
	for _, c := range columns(s.Nodes) {
		if !slices.ContainsFunc(s.Nodes, func(n control.Node) bool { return n.Up && c.value(n) != "" }) {
			continue
		}
		lines[0] += "\t" + c.title
		for i, n := range s.Nodes {
			lines[i+1] += "\t"
			if n.Up || !n.Here {
				lines[i+1] += c.value(n)
			}
		}
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, strings.Join(lines, "\n"))
	if len(s.Groups) > 0 {
		fmt.Fprintln(table, "partition:", s.Sides())
	}
	if err := table.Flush(); err != nil {
		return err
	}
	for _, missing := range s.MissingMajorities() {
		fmt.Fprintln(out, say.Sentence(missing))
	}
	if len(s.Lost) > 0 {
		fmt.Fprintln(out, lost(s.Lost))
	}
	for _, n := range s.Nodes {
		for _, key := range slices.Sorted(maps.Keys(n.States)) {
			if n.States[key] != "" {
				fmt.Fprintf(out, "%s  %s: %s\n", n.Name, key, n.States[key])
			}
		}
	}
	return nil
}

// lost describes the files that have been lost with their nodes.
func lost(files []string) string {
	return "Lost because files are not replicated: " + say.Series(say.FirstFew(files, 10, "%d more"))
}
