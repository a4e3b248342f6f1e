package main

import (
	"context"
	"distlabs/labrpc/course"
	"flag"
	"path/filepath"
)

// cluster runs a lab's nodes as processes, or changes the cluster that is running.
func cluster(ctx context.Context, s session, args []string) error {
	fs := newFlags("cluster")
	fs.Int("nodes", 0, "the number of nodes (default: as the last time, or 3)")
	fs.Int("groups", 0, "run this number of groups and a placement service, each with -nodes servers (5E; default: as the last time)")
	fs.Bool("fresh", false, "delete the data of the last time")
	overlay := fs.String("overlay", "", "replace source files as described in this `file` (see -overlay in go help build)")
	addresses := fs.String("addresses", "", "spread the nodes over several computers: a `file` with the address of each node")
	fs.String("here", "", "the `nodes` of -addresses that run on this computer, such as 0,1 (default: all)")
	fs.String("part", "", "the `part` that runs, in labs with several programs")
	fs.Bool("fast-reads", false, "reads add no entries to the log (5C)")
	fs.Float64("max-drift", 0, "leaders have leases, and clocks are wrong by at most this factor (5C)")
	fs.Duration("delay", 0, "show the messages on their way: each takes this `time`, and all timeouts are longer (not for Chord)")
	fs.Duration("chaos", 0, "let nodes fail for this time while clients run, and check the results (only for the key-value service)")
	fs.Uint64("seed", 0, "the seed `N` of the faults of -chaos (default: random)")
	names, err := parse(&s, fs, args, 1, 100, "lab cluster LAB -nodes 3")
	if err != nil {
		return err
	}
	*overlay, *addresses = s.path(*overlay), s.path(*addresses)
	l, err := findLab(s, names[0])
	if err == nil {
		names[0] = l.name
	} else if course.IsLab(names[0]) {
		return err
	} else if l, err = anyLab(s); err != nil { // a command such as restart, which lab-cluster knows
		return err
	}
	program, err := l.program(ctx, "lab-cluster")
	if err != nil {
		return err
	}
	flags := []string{"-self", l.self, "-root", l.root, "-out", filepath.Join(l.out, "cluster")}
	fs.Visit(func(f *flag.Flag) {
		if f.Name != "course" {
			flags = append(flags, "-"+f.Name+"="+f.Value.String())
		}
	})
	return s.execute(ctx, nil, program, append(flags, names...)...)
}

// anyLab returns a lab of the course, for commands that only need the course.
func anyLab(s session) (lab, error) {
	root, err := findCourse(s)
	if err != nil {
		return lab{}, err
	}
	names, err := course.Labs(root)
	if err != nil {
		return lab{}, err
	}
	return findLab(s, names[0])
}
