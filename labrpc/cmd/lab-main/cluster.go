package main

import (
	"context"
	"flag"
	"path/filepath"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
)

// cluster runs a lab's nodes as processes, or changes the cluster that is running.
func cluster(ctx context.Context, s session, args []string) error {
	fs := newFlags("cluster")
	var overlay string
	defineOverlay(fs, &overlay)
	fs.Int("nodes", 0, "run `N` nodes (default: the same as last time, or 3)")
	fs.Int("groups", 0, "run `N` groups and a placement service, each with -nodes servers "+
		"(5E; default: the same as last time)")
	fs.Bool("fresh", false, "delete the saved data before starting")
	addresses := fs.String("addresses", "", "spread the nodes over several computers; `FILE` lists their addresses")
	fs.String("here", "", "with -addresses, run only `NODES` on this computer (default: all)")
	fs.String("part", "", "run the program for `PART`, if the lab has more than one")
	fs.Bool("fast-reads", false, "serve reads without adding log entries (5C)")
	fs.Float64("max-drift", 0, "use leader leases, assuming that clocks drift by at most `FACTOR` (5C)")
	fs.Duration("delay", 0, "delay each message by `DURATION` so that you can watch it in flight; "+
		"timeouts are extended to match (not for Chord)")
	fs.Duration("chaos", 0, "inject faults for `DURATION` while clients run, then check the results "+
		"(key-value service only)")
	fs.Uint64("seed", 0, "with -chaos, generate the faults from `SEED` (default: random)")
	names, err := parse(&s, fs, args, 1, 100, "lab cluster LAB -nodes 3")
	if err != nil {
		return err
	}
	overlay = s.workspace.Path(overlay)
	*addresses = s.workspace.Path(*addresses)
	l, err := s.workspace.Find(names[0])
	if err == nil {
		names[0] = l.Name
	} else if course.IsLab(names[0]) {
		return err
	} else if l, err = s.workspace.AnyLab(); err != nil { // a command such as restart, which lab-cluster handles
		return err
	}
	flags := clusterFlags(l)
	fs.Visit(func(f *flag.Flag) {
		if f.Name != "course" && f.Name != "parts" { // -parts has set -part
			flags = append(flags, "-"+f.Name+"="+f.Value.String())
		}
	})
	return s.execute(ctx, l, nil, "lab-cluster", append(flags, names...)...)
}

// clusterFlags returns the flags that lab-cluster always needs.
func clusterFlags(l lab.Lab) []string {
	return []string{"-self", l.Self, "-root", l.Root, "-out", filepath.Join(l.Out, "cluster")}
}
