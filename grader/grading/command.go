package grading

import (
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
)

// arguments returns the arguments of the grade or batch command that repeats the grading: each flag with its value, and
// then the paths.
func (o Options) arguments() []string {
	if !o.SaltTyped {
		o.Salt = "" // it is secret, and the command finds it in its file or its variable
	}
	all := append(storedFlags(reflect.ValueOf(o)), o.ProgramFlags...)
	if db := string(o.DB); !o.DB.IsZero() && db != filepath.Join(o.Out, "grader.db") {
		all = append(all, "-db "+format.ShellPath(db))
	}
	if o.DB.IsZero() {
		all = slices.Concat(o.BatchFlags, all)
	}
	all = append(all, "-o "+format.ShellPath(o.Out))
	for _, path := range o.Paths {
		all = append(all, format.ShellPath(path))
	}
	return all
}

// GradeCommand returns the command that repeats the grading.
func (o Options) GradeCommand() string {
	command := " grade "
	if o.DB.IsZero() && o.BatchFlags != nil {
		command = " batch "
	}
	return format.Grader() + command + strings.Join(o.arguments(), " ")
}

// RegradeCommand returns the command that regrades the report into a folder. If the folder exists, the command names a
// similar one.
func (o Options) RegradeCommand(folder string) string {
	folders := []string{format.ShellPath(o.Out), format.ShellPath(disk.Unused(folder))}
	return format.Grader() + " regrade " + strings.Join(slices.Concat(o.ProgramFlags, folders), " ")
}

// NewFolder returns the folder that a printed command proposes for a regrade.
func (o Options) NewFolder() string { return filepath.Clean(o.Out) + "-new" }

// storedFlags returns the flags of a struct that a report stores and that differ from their defaults. Each flag is named
// after its JSON key.
func storedFlags(options reflect.Value) (flags []string) {
	for field, value := range options.Fields() {
		if field.Anonymous {
			flags = append(flags, storedFlags(value)...)
			continue
		}
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		_, isArgument := field.Tag.Lookup("arg")
		isFlag := field.Tag.Get("help") != "" && !isArgument
		if key == "-" || !isFlag || value.IsZero() {
			continue
		}
		flag := "-" + strings.ReplaceAll(key, "_", "-")
		switch v := value.Interface().(type) {
		case bool:
			flags = append(flags, flag)
		case []string:
			if field.Tag.Get("sep") != "none" {
				v = []string{strings.Join(v, ",")}
			}
			for _, item := range v {
				flags = append(flags, format.ShellFlag(flag, item))
			}
		case map[string]string:
			for _, name := range slices.Sorted(maps.Keys(v)) {
				flags = append(flags, format.ShellFlag(flag, name+"="+v[name]))
			}
		default:
			if text := fmt.Sprint(v); text != field.Tag.Get("default") {
				flags = append(flags, format.ShellFlag(flag, text))
			}
		}
	}
	return flags
}
