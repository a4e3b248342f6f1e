package grading

import (
	"path/filepath"
	"strings"

	"distlabs/grader/review/record"
)

// ArgumentsFor returns the command-line arguments that grade only the given parts, into a separate folder. Inputs that
// belong to a single deadline are replaced by placeholders, so that nobody reuses them for another deadline by mistake.
func (o Options) ArgumentsFor(parts []string) []string {
	if o.Out = filepath.Clean(o.Out); o.Out == "out" || o.Out == "." {
		o.Out = filepath.Join(o.Out, o.Lab) // other commands look for reports inside out, not next to it
	}
	o.Out += "-" + strings.Join(parts, "-")
	o.Parts = parts

	suffix := "_" + strings.Join(parts, "_")
	o.Paths = []string{"EXPORT" + suffix}
	o.Extensions = "EXTENSIONS" + suffix
	if o.Column != "" {
		o.Column = "COLUMN" + suffix
	}
	if roster, err := record.ReadRoster(o.Roster); err == nil {
		if list := roster.List(); list.Worksheet != nil || list.Deadlines {
			o.Roster = "ROSTER" + suffix
		}
	}
	return o.arguments()
}
