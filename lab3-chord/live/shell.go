package main

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/term"

	"distlabs/labrpc"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/shell"
)

const usage = `put NAME TEXT     store a text as a file
store FILE…       store files of this computer, such as *.md
get NAME          print a file`

// shellOf is the command lab kv.
func shellOf(c *cluster.Client, args []string) error {
	p := &person{client: c, out: os.Stdout, notes: os.Stderr, terminal: term.IsTerminal(int(os.Stdout.Fd()))}
	return shell.Run(usage, p.execute, args, filepath.Join(c.Control.Dir, "kv_history"))
}

// A person uses the ring.
type person struct {
	client   *cluster.Client
	out      io.Writer // for the contents of files
	notes    io.Writer // for the paths of lookups
	terminal bool      // out is one
}

func (p *person) execute(args []string) error {
	name, args := args[0], args[1:]
	switch {
	case name == "put" && len(args) >= 2:
		return p.put(args[0], strings.Join(args[1:], " "))
	case name == "store" && len(args) >= 1:
		for _, path := range matching(args) {
			contents, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			if err := p.put(filepath.Base(path), string(contents)); err != nil {
				return err
			}
		}
		return nil
	case name == "get" && len(args) == 1:
		return p.get(args[0])
	}
	return fmt.Errorf("there is no command %q with these arguments; the commands are:\n%s", name, usage)
}

// matching replaces patterns such as *.md by the names of the files that match, because the shells of Windows do not.
func matching(args []string) (paths []string) {
	for _, arg := range args {
		found, err := filepath.Glob(arg)
		if _, missing := os.Stat(arg); missing == nil || err != nil || len(found) == 0 {
			found = []string{arg} // it is a name, even if it contains such characters
		}
		paths = append(paths, found...)
	}
	return paths
}

func (p *person) put(name, contents string) error {
	if name == "" {
		return errors.New("the file name must not be empty")
	}
	r, err := request(p.client, Request{Op: Put, Key: name, Value: contents})
	if err != nil {
		return fmt.Errorf("store %s: %w", name, err)
	}
	fmt.Fprintf(p.notes, "%s is at node %d. %s\n", name, r.Lookup.Owner, pathOf(r.Lookup))
	return nil
}

func (p *person) get(name string) error {
	r, err := request(p.client, Request{Op: Get, Key: name})
	if err != nil {
		return fmt.Errorf("find %s: %w", name, err)
	}
	if base := filepath.Base(name); !r.Found && base != name {
		return fmt.Errorf("there is no file %s; \"store\" uses names without folders, such as %s", name, base)
	}
	if !r.Found {
		return fmt.Errorf("there is no file %s. It belongs to node %d, which does not have it. %s",
			name, r.Lookup.Owner, pathOf(r.Lookup))
	}
	if p.terminal && !strings.HasSuffix(r.Value, "\n") {
		r.Value += "\n"
	}
	if _, err := io.WriteString(p.out, r.Value); err != nil {
		return err
	}
	fmt.Fprintf(p.notes, "(from node %d. %s)\n", r.Lookup.Owner, pathOf(r.Lookup))
	return nil
}

// pathOf describes the path of a lookup in a sentence.
func pathOf(l lookup) string {
	if len(l.Steps) == 0 {
		return fmt.Sprintf("Node %d didn't need to ask any other nodes.", l.From)
	}
	var asked []string
	for _, s := range l.Steps {
		text := strconv.Itoa(s.Node)
		if !s.Replied {
			text += " (no reply)"
		}
		asked = append(asked, text)
	}
	return fmt.Sprintf("Node %d has asked: %s.", l.From, strings.Join(asked, ", "))
}

// giveUp is the time after which a client reports that it has found no node that works.
const giveUp = 15 * time.Second

// request executes an operation at a random node that is up.
func request(c *cluster.Client, r Request) (Result, error) {
	last := errors.New("no node is up")
	for began := time.Now(); time.Since(began) < giveUp; time.Sleep(100 * time.Millisecond) {
		s, err := c.Control.Status()
		if err != nil {
			return Result{}, err
		}
		var up []int
		for i, n := range s.Nodes {
			if !n.Here || n.Up && !n.Paused && n.Ready {
				up = append(up, i)
			}
		}
		if len(up) == 0 {
			continue
		}
		result, err := requestAt(c, labrpc.NodeID(up[rand.IntN(len(up))]), r)
		if err == nil {
			return result, nil
		}
		last = err
	}
	return Result{}, last
}

// requestAt executes an operation at a node.
func requestAt(c *cluster.Client, node labrpc.NodeID, r Request) (result Result, err error) {
	r.ID = rand.Int64()
	for began := time.Now(); !c.Env.Peer(node).Call("Files.Do", &r, &result); {
		if err := c.Reach(node, time.Second); err != nil {
			return result, fmt.Errorf("node %d is not responding: %w", node, err)
		}
		if time.Since(began) > giveUp {
			return result, fmt.Errorf("node %d didn't reply within %v", node, giveUp)
		}
	}
	if result.Err != "" {
		return result, fmt.Errorf("node %d: %s", node, result.Err)
	}
	return result, nil
}

// leave makes a node leave the ring. It then has no files any more, and its process can end.
func leave(c *cluster.Client, args []string) error {
	node, err := strconv.Atoi(args[0])
	if err != nil {
		return err
	}
	_, err = requestAt(c, labrpc.NodeID(node), Request{Op: Leave})
	return err
}
