package main

import (
	"flag"
	"fmt"
	"io"
	"strings"
)

// A helpRequest is the error that a command returns for the flag -h.
type helpRequest struct{ flags *flag.FlagSet }

// Error implements error.
func (helpRequest) Error() string { return flag.ErrHelp.Error() }

// isHelp reports whether the first argument of lab is a request for help.
func isHelp(arg string) bool {
	return arg == "help" || arg == "-h" || arg == "-help" || arg == "--help"
}

// printCommands prints the list of commands. self is the command that starts this program.
func printCommands(w io.Writer, self string) {
	fmt.Fprintf(w, "Usage: %s COMMAND [ARGUMENTS]\n", self)
	for _, g := range groups {
		fmt.Fprintf(w, "\n%s:\n", g.title)
		for _, c := range g.commands {
			fmt.Fprintf(w, "  %-8s%-21s%s\n", c.name, c.args, c.summary)
		}
	}
	fmt.Fprintf(w, "\nLAB is the name of a lab's folder, or just the part before the hyphen.\n")
	fmt.Fprintf(w, "To see a command's flags, run: %s help COMMAND\n", self)
}

// printHelp prints the description of a command, and all of its flags that have an effect.
func (s session) printHelp(c command, flags *flag.FlagSet) {
	label := "Usage:"
	for _, form := range c.forms {
		s.term.Printf("%6s lab %s %s\n", label, c.name, form)
		label = "or:"
	}
	s.term.Printf("\n%s\n\nFlags:\n", c.about)
	flags.VisitAll(func(f *flag.Flag) {
		if _, ok := f.Value.(ignored); ok {
			return
		}
		placeholder, text := flag.UnquoteUsage(f)
		if hasDefault(f) {
			text += " (default: " + f.DefValue + ")"
		}
		s.term.Printf("  %s\n      %s\n", strings.TrimSpace("-"+f.Name+" "+placeholder), text)
	})
}

// hasDefault reports whether the default of a flag is not the zero value.
func hasDefault(f *flag.Flag) bool {
	switch f.DefValue {
	case "", "0", "0s", "false":
		return false
	}
	return true
}
