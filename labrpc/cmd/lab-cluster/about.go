package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/course"
)

// An about describes a lab whose nodes can run as processes. It is stored in the lab's file live/about.json, next to
// the program of its nodes, because it is needed before that program is compiled.
type about struct {
	Parts   []string // the parts that can run, the default first; empty if there is no choice
	Keeps   bool     // the nodes keep their data on the disk
	Grows   bool     // nodes can be added, and can leave with the command "leave" of the program
	Chaos   bool     // the program implements the command "chaos", for -chaos
	Delays  bool     // the page shows the messages, and the timeouts of the program allow for cluster.Options.Delay
	Goal    string   // what the nodes must soon reach: the leader's title, or something such as "ring"
	Reached string   // what is printed when all nodes are ready; "" if Goal is a node that leads
	Test    string   // the arguments of "lab test" for the code that must reach the goal; the selected part follows
	KV      []example
	Groups  []example // commands of "lab kv" for a cluster with groups; none if the lab has no groups
}

// An example is a command of "lab kv". If a lab lists examples, its program implements the command "kv". If the lab
// supports groups, the program also implements the command "distribute", which runs after each start.
type example struct{ Command, Effect string }

// The program of a lab, and its description, are in these places of the lab's folder.
const (
	programDir = "live"
	aboutFile  = "live/about.json"
)

// readLabs returns the labs that can run and that the course in a folder contains.
func readLabs(root string) (map[string]about, error) {
	dirs, err := course.Labs(root)
	if err != nil {
		return nil, err
	}
	labs := make(map[string]about)
	for _, dir := range dirs {
		path := filepath.Join(root, dir, aboutFile)
		text, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		var a about
		d := json.NewDecoder(bytes.NewReader(text))
		d.DisallowUnknownFields()
		if err := d.Decode(&a); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		labs[dir] = a
	}
	return labs, nil
}

// selectLab splits the arguments if the first one is a lab.
func selectLab(names, args []string) (selected, rest []string) {
	if len(args) > 0 && slices.Contains(names, args[0]) {
		return args[:1], args[1:]
	}
	return nil, args
}

// choose selects the part that runs.
func (a about) choose(part string) (string, error) {
	part = strings.ToUpper(part)
	switch {
	case part == "" && len(a.Parts) > 0:
		return a.Parts[0], nil
	case part == "" || slices.Contains(a.Parts, part):
		return part, nil
	case len(a.Parts) == 0:
		return "", errors.New("-part only applies to labs with several programs")
	}
	return "", fmt.Errorf("-part %s cannot run as a cluster; these parts can: %s", part, strings.Join(a.Parts, ", "))
}
