package cli

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/alecthomas/kong"
)

// groups are the headings of the help.
var groups = kong.Groups{
	"grading":     "Grading:",
	"releasing":   "Releasing:",
	"platforms":   "Platforms:",
	"machines":    "Several machines:",
	"maintenance": "Maintaining the labs:",
	"global":      "Global flags:",
}

// sharedHelp holds the help of flags and arguments that several commands share. Struct tags refer to it as ${name}.
var sharedHelp = kong.Vars{
	"lab":         "The lab, such as lab4-raft.",
	"jobs":        "How many processes to run in parallel (default: one per processor, allowing 1 GB of memory each).",
	"student":     "The student's name, ID number, email address or folder name in the report.",
	"submissions": "Submissions or an export, as for grade.",
	"solution":    "A correct solution, as a student would submit it (default: the reference). It is not sandboxed.",
	"report":      "The report's folder (default: the newest matching report in out).",
	"reason":      "The reason, which is shown in the student's report.",
	"by":          "Who made the decision (default: your login).",
	"database":    "The database: postgres://... or a file.",
	"results":     "The results database (default: the report's file, or the server in GRADER_DB).",
	"pauses":      "Pause goroutines between critical sections. Only rules that do not depend on time are checked.",
	"sandbox":     "The sandbox: bubblewrap, namespaces, or auto for the first one that works.",
	"new_roster":  "An up-to-date roster or Moodle grading worksheet, so that uploads preserve grades changed by hand.",
}

// helpOptions returns the options of the parser that determine the help.
func helpOptions() []kong.Option {
	return []kong.Option{
		kong.Name("grader"),
		kong.Description("Grade, release and maintain the labs."),
		groups,
		sharedHelp,
		kong.UsageOnError(),
		kong.HelpOptions{Compact: true, FlagsLast: true, Summary: true},
		kong.ValueFormatter(describeValue),
		kong.Help(printHelp),
		kong.PostBuild(func(parser *kong.Kong) error {
			help := parser.Model.HelpFlag
			help.Help = "Show this help."
			help.Group = &kong.Group{Key: "global", Title: groups["global"]}
			return nil
		}),
	}
}

// helpAsFlag turns "help COMMAND" into "COMMAND -help".
func helpAsFlag(args []string) []string {
	if len(args) == 0 || args[0] != "help" {
		return args
	}
	return append(slices.Clone(args[1:]), "-help")
}

// describeValue returns the help of a flag or an argument, with its default value and its environment variable.
func describeValue(value *kong.Value) string {
	help := value.Help
	if value.HasDefault && !strings.Contains(help, "(default: ") {
		help = fmt.Sprintf("%s (default: %s).", strings.TrimSuffix(help, "."), value.Default)
	}
	for _, variable := range value.Tag.Envs {
		help += " Variable: " + variable + "."
	}
	return help
}

// printHelp prints kong's help in the spelling of the manual.
func printHelp(options kong.HelpOptions, ctx *kong.Context) error {
	var help strings.Builder
	stdout := ctx.Stdout
	ctx.Stdout = &help
	err := kong.DefaultHelpPrinter(options, ctx)
	ctx.Stdout = stdout
	if err != nil {
		return err
	}
	aligned := firstColumn.ReplaceAllStringFunc(help.String(), func(cell string) string {
		return fmt.Sprintf("%-*s", len(cell), respell(cell))
	})
	_, err = io.WriteString(stdout, respell(aligned))
	return err
}

var (
	// firstColumn matches the first cell in a row of a table, with its padding.
	firstColumn = regexp.MustCompile(`(?m)^  +\S+( \S+)*  +`)

	kongFlag        = regexp.MustCompile(`(^|[\s"])-(-[a-z])`)
	kongPlaceholder = regexp.MustCompile(`(-[a-z-]+)=([A-Z])`)
	kongArgument    = regexp.MustCompile(`<[a-z-]+>( \.\.\.)?`)
)

// respell translates kong's notation into the manual's: "--lab=LAB <path> ..." becomes "-lab LAB PATH...".
// Kong has no option for this.
func respell(text string) string {
	text = kongFlag.ReplaceAllString(text, "$1$2")
	text = kongPlaceholder.ReplaceAllString(text, "$1 $2")
	return kongArgument.ReplaceAllStringFunc(text, func(argument string) string {
		return strings.ToUpper(strings.NewReplacer("<", "", ">", "", " ", "").Replace(argument))
	})
}

// A usageError is an error of the parser, in the spelling of the manual.
type usageError struct{ cause error }

func (e usageError) Error() string { return respell(e.cause.Error()) }

func (e usageError) Unwrap() error { return e.cause }
