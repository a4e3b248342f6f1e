package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc/cluster"
	"distlabs/labrpc/cluster/shell"
)

const usage = `put KEY VALUE            set a key
get KEY                  print the value of a key
append KEY VALUE         append to the value
cas KEY VERSION VALUE    set the value if the key has this version; 0 means that it must be absent
delete KEY               delete a key`

// groupUsage describes the commands for a cluster with groups.
const groupUsage = `
shards                   print which group has which shard
move SHARD GROUP         move a shard to a group`

// kv is the command lab kv.
func kv(c *cluster.Client, args []string) error {
	clerks := newShards(c)
	s := &service{client: c, do: newClerk(c, clerks), shards: clerks, out: os.Stdout}
	return shell.Run(s.usage(), s.execute, args, filepath.Join(c.Control.Dir, "kv_history"))
}

// A service executes the commands of a person.
type service struct {
	client *cluster.Client
	do     clerk
	shards *shards // nil if the cluster has no groups
	out    io.Writer
}

func (s *service) usage() string {
	if s.shards == nil {
		return usage
	}
	return usage + groupUsage
}

// parse reads a command. Several words at the end are one value.
func parse(args []string, usage string) (c kvapi.Command, err error) {
	ops := map[string]struct {
		op   kvapi.Op
		args int
	}{
		"put":    {kvapi.Put, 2},
		"get":    {kvapi.Get, 1},
		"append": {kvapi.Append, 2},
		"cas":    {kvapi.CompareAndSwap, 3},
		"delete": {kvapi.Delete, 1},
	}
	o, ok := ops[args[0]]
	if !ok {
		return c, fmt.Errorf("unknown command %s; the commands are:\n%s", args[0], usage)
	}
	args = args[1:]
	if len(args) < o.args || len(args) > 1 && o.args == 1 {
		return c, fmt.Errorf("wrong arguments; the commands are:\n%s", usage)
	}
	c = kvapi.Command{Op: o.op, Key: args[0]}
	if o.op == kvapi.CompareAndSwap {
		if c.Version, err = strconv.ParseInt(args[1], 10, 64); err != nil || c.Version < 0 {
			return c, fmt.Errorf("the version must be a non-negative integer, got %q", args[1])
		}
	}
	if o.args > 1 {
		c.Value = strings.Join(args[o.args-1:], " ")
	}
	if !utf8.ValidString(c.Key + c.Value) {
		return c, errors.New("keys and values must be valid UTF-8")
	}
	return c, nil
}

// execute executes one command. It returns an error if the key is absent or has another version.
func (s *service) execute(args []string) error {
	if args[0] == "shards" || args[0] == "move" {
		return s.executeShards(args)
	}
	c, err := parse(args, s.usage())
	if err != nil {
		return err
	}
	var r kvapi.Result
	s.wait(needs{shard: kvapi.ShardOf(c.Key)}, func() { r = s.do(c) })
	switch {
	case c.Op == kvapi.CompareAndSwap && !r.OK:
		return fmt.Errorf("%s was not set because its version is %d", c.Key, r.Version)
	case !r.OK && (c.Op == kvapi.Get || c.Op == kvapi.Delete):
		return fmt.Errorf("%s does not exist", c.Key)
	case c.Op == kvapi.Get:
		fmt.Fprintln(s.out, r.Value)
	case c.Op == kvapi.Delete:
		fmt.Fprintln(s.out, "deleted")
	default:
		fmt.Fprintln(s.out, "version", r.Version)
	}
	return nil
}

// wait calls f. If this takes long, it prints the reason.
func (s *service) wait(n needs, f func()) {
	explained("No reply yet: %s. Press Ctrl-C to give up.\n", func() string { return why(s.client, n) }, f)
}

// silence is the time after which there must be an explanation.
const silence = 3 * time.Second

// explained calls f. If this takes long, it prints the reason in this format, and again when the reason changes.
func explained(format string, why func() string, f func()) {
	done := make(chan struct{})
	go func() {
		for last := ""; ; {
			select {
			case <-done:
				return
			case <-time.After(silence):
			}
			if why := why(); why != last {
				fmt.Fprintf(os.Stderr, format, why)
				last = why
			}
		}
	}()
	f()
	close(done)
}
