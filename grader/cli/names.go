package cli

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"distlabs/grader/marks"
)

// The grader accepts the same names for labs and parts as the command lab. It recognises the flags that select them by
// these placeholders.
const (
	labPlaceholder  = "LAB"
	partPlaceholder = "PART"
)

// addSingularFlags lets -part stand for -parts, and -lab for -labs. The switch "check -parts" selects nothing, so it
// has no placeholder and gets no second name.
func addSingularFlags(parser *kong.Kong) error {
	for _, command := range parser.Model.Children {
		for _, flag := range command.Flags {
			if flag.Name == "parts" && flag.PlaceHolder == partPlaceholder || flag.Name == "labs" {
				flag.Aliases = append(flag.Aliases, strings.TrimSuffix(flag.Name, "s"))
			}
		}
	}
	return nil
}

// useCanonicalNames replaces names such as lab1 and 1c in the parsed flags, so that no command sees or stores them.
// It keeps an unknown name, which the command then reports as it was typed.
func useCanonicalNames(flags []*kong.Flag, labs []marks.Lab) {
	for _, flag := range flags {
		var canonical func([]marks.Lab, string) string
		switch flag.PlaceHolder {
		case labPlaceholder:
			canonical = canonicalLab
		case partPlaceholder:
			canonical = canonicalPart
		default:
			continue
		}
		switch value := flag.Target.Addr().Interface().(type) {
		case *string:
			*value = canonical(labs, *value)
		case *[]string:
			names := (*value)[:0:0]
			for _, typed := range wordsIn(*value) {
				if name := canonical(labs, typed); !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
			*value = names
		}
	}
}

// wordsIn splits the items of a list at spaces. It keeps a list of blanks, because an empty list selects everything.
func wordsIn(list []string) []string {
	if words := strings.Fields(strings.Join(list, " ")); len(words) > 0 {
		return words
	}
	return list
}

// canonicalLab returns "lab1-clocks" for "1", "lab1" or "./lab1-clocks/", unless several labs match.
func canonicalLab(labs []marks.Lab, typed string) string {
	name := filepath.Clean(typed)
	var matches []string
	for _, lab := range labs {
		if lab.Dir == name || strings.HasPrefix(lab.Dir, name+"-") || strings.HasPrefix(lab.Dir, "lab"+name+"-") {
			matches = append(matches, lab.Dir)
		}
	}
	if len(matches) != 1 {
		return typed
	}
	return matches[0]
}

// canonicalPart returns "1C" for "1c".
func canonicalPart(labs []marks.Lab, typed string) string {
	for _, lab := range labs {
		for _, part := range lab.Parts {
			if strings.EqualFold(part.Name, typed) {
				return part.Name
			}
		}
	}
	return typed
}
