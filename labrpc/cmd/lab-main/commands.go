package main

import (
	"context"
	"slices"
)

// A command is one of the subcommands of lab.
type command struct {
	name    string
	args    string   // the arguments that it usually needs, for the list of commands
	summary string   // for the list of commands
	forms   []string // the ways to call it, for its own help
	about   string   // for its own help
	run     func(context.Context, session, []string) error
}

// A group is a section of the list of commands.
type group struct {
	title    string
	commands []command
}

// groups lists all commands. Those that a student needs first come first.
var groups = []group{{
	title: "Test your code",
	commands: []command{{
		name:    "test",
		args:    "LAB [-part PART]",
		summary: "run the tests, then look for bugs that they miss",
		forms:   []string{"LAB [-part PART] [-run REGEXP]"},
		about: "Run the public tests and your own. If they pass, continue with the further\n" +
			"tests, the race detector, other seeds and random schedules.",
		run: test,
	}, {
		name:    "lint",
		args:    "LAB",
		summary: "check your code without running it",
		forms:   []string{"LAB"},
		about: "Check your code for common mistakes, and for anything that the grader rejects.\n" +
			"\"lab test\" does this too.",
		run: lintLab,
	}},
}, {
	title: "Understand a failure",
	commands: []command{{
		name:    "show",
		args:    "LAB [TEST]",
		summary: "print the trace of the last failed run",
		forms:   []string{"LAB [TEST]", "PATH"},
		about: "Print the trace of a lab's or test's last failed run. PATH is a trace file, or\n" +
			"a folder that contains one. With -open, show the failure's diagram instead.",
		run: show,
	}, {
		name:    "replay",
		args:    "LAB TEST -seed SEED",
		summary: "reproduce a failure with its seed",
		forms:   []string{"LAB TEST [-seed SEED] [-times N]"},
		about: "Run one test several times with the same seed, and compare the runs. Without\n" +
			"-times, stop after two failures that each took at least two seconds.",
		run: replay,
	}, {
		name:    "debug",
		args:    "LAB TEST",
		summary: "step through a run in the browser",
		forms:   []string{"LAB TEST [-seed SEED]", "LAB SCHEDULE"},
		about: "Step through a run in the browser. SCHEDULE is the path to a schedule file, or\n" +
			"the name of a schedule in the lab's schedules folder.",
		run: debug,
	}},
}, {
	title: "Find rare bugs",
	commands: []command{{
		name:    "stress",
		args:    "LAB [-part PART]",
		summary: "run the tests with many seeds",
		forms:   []string{"LAB [-part PART] [-run REGEXP] [-runs N]"},
		about:   "Run each test with many seeds, and count the failures.",
		run:     stress,
	}, {
		name:    "explore",
		args:    "LAB [-part PART]",
		summary: "search for a short run that violates a rule",
		forms:   []string{"LAB [-part PART] [-time DURATION]"},
		about:   "Try random schedules until one violates a rule, then shorten it.",
		run:     exploreLab,
	}},
}, {
	title: "Understand your code",
	commands: []command{{
		name:    "why",
		args:    "LAB FILE:LINE",
		summary: "show what breaks if you remove a line",
		forms:   []string{"LAB FILE:LINE", "LAB -part PART"},
		about:   "Show what breaks if you remove a line from your code.",
		run:     whyLab,
	}, {
		name:    "quiz",
		args:    "LAB [-part PART]",
		summary: "take a quiz on your own code",
		forms:   []string{"LAB [-part PART]"},
		about:   "Take a multiple-choice quiz on your own code. The code must pass its tests.",
		run:     quizLab,
	}},
}, {
	title: "Run your code as a real cluster",
	commands: []command{{
		name:    "cluster",
		args:    "LAB [-nodes N]",
		summary: "start one process for each node",
		forms:   []string{"LAB [-nodes N]", "[LAB] ACTION"},
		about:   aboutCluster,
		run:     cluster,
	}, {
		name:    "kv",
		args:    "[REQUEST]",
		summary: "send requests to the running cluster",
		forms:   []string{"[LAB] [REQUEST]"},
		about: "Send a request, such as \"put KEY VALUE\" or \"get KEY\", to the running cluster.\n" +
			"Omit the request to start an interactive shell. Use \"help\" to list all requests.",
		run: kv,
	}},
}}

const aboutCluster = `Run your code as a cluster, with one process for each node. While it is running,
use these actions in another terminal:

  status            print the state of each node
  kill NODES        crash the nodes
  start NODES       start them again
  restart NODES     restart them with your current code
  pause NODES       suspend them
  resume NODES      let them continue
  partition NODES   cut them off from the other nodes
  heal              remove the partition
  add               add a node to a ring
  leave NODES       make the nodes leave a ring

NODES is a list of node numbers, such as 0,2. To split the cluster into more
than two groups, pass several lists to partition.`

// findCommand returns the command with a name.
func findCommand(name string) (c command, ok bool) {
	for _, g := range groups {
		if at := slices.IndexFunc(g.commands, func(c command) bool { return c.name == name }); at >= 0 {
			return g.commands[at], true
		}
	}
	return command{}, false
}
