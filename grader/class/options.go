package class

import (
	"path/filepath"
	"slices"

	"distlabs/grader/handin"
	"distlabs/grader/internal/settings"
	"distlabs/grader/marks"
	"distlabs/grader/store"
	"distlabs/grader/trial"
)

// Options are the options of a grading. Those with a help text are flags of the commands that grade. Those with a name
// for JSON are kept in the folder of the report, for commands that grade again or write pages again.
//
// To add an option, add a field here. If it is a path that is kept, add it to absolute, too.
type Options struct {
	Lab          string   `json:"lab" required:"" help:"The lab, by its folder's name."`
	Parts        []string `json:"parts,omitempty" placeholder:"PART,..." help:"Grade only these parts (default: all that the course uses)."`
	Runs         int      `json:"runs" default:"20" help:"How often each hidden test is run."`
	Out          string   `json:"-" short:"o" default:"out" help:"The folder of the report."`
	Race         bool     `json:"race,omitempty" help:"Make all runs under the race detector."`
	All          bool     `json:"all,omitempty" help:"Also make the runs that cannot change the points."`
	Salt         string   `json:"salt" default:"distlabs" env:"GRADER_SALT" help:"The seeds depend on it. Use a secret one for your course (default: that in grader/course.salt)."`
	Jobs         int      `json:"-" help:"Processes at the same time (default: as many as there are processors, and 1 GB of memory each)."`
	Roster       string   `json:"roster,omitempty" placeholder:"FILE" help:"A list of the course's students, as Canvas, Gradescope, Moodle or a spreadsheet exports it. The files with grades then have a line for each. For pairs, a column hand_in can name the submission of each student."`
	DryRun       bool     `json:"-" help:"Run nothing. Print who has submitted what and when, and what is uncertain."`
	BrokenAgain  bool     `json:"-" help:"Make the runs again whose result the grader could not determine."`
	handin.Dates `json:"dates,omitzero" embed:""`
	UploadLimit  int      `json:"upload_limit,omitempty" placeholder:"MB" help:"The largest file that Moodle accepts. A larger feedback-moodle.zip is divided."`
	Paths        []string `json:"paths" arg:"" name:"path" help:"A student's folder, archive or bare git repository, a folder with several, or an export of Gradescope, Canvas or Moodle."`

	Complete bool `json:"complete,omitempty" help:"The export has all submissions, so students on the roster without one get 0 in the files for upload. Moodle's grading worksheet does not need it."`

	Commit map[string]string `json:"-" placeholder:"STUDENT=REV" help:"Grade this commit of a student's repository. The flag can be repeated."`

	DespiteReference bool `json:"despite_reference,omitempty" help:"Write the files for upload even if the reference solution fails a test."`

	Settings *settings.Course `json:"settings,omitempty" kong:"-"` // those of course.yaml for this lab; see UseSettings

	DB        Database          `json:"db,omitzero" kong:"-"` // the results of runs
	Batch     string            `json:"-" kong:"-"`           // the name of the batch in the database; "" for that of the lab
	Elsewhere bool              `json:"-" kong:"-"`           // workers make the runs, and this process makes none
	Commits   map[string]string `json:"-" kong:"-"`           // the commits to grade, by the ID of the submission; others depend on the deadline
	Alone     bool              `json:"-" kong:"-"`           // the files of the labs that the lab builds on are not needed
}

// A Database is the address of the database with the results of runs: a file or a server.
type Database string

// IsZero reports whether files of a report omit the address: that of a server may have a password.
func (d Database) IsZero() bool { return d == "" || store.IsServer(string(d)) }

// absolute returns the options with absolute paths.
func (o Options) absolute() (Options, error) {
	o.Paths = slices.Clone(o.Paths)
	paths := []*string{&o.Roster, &o.Extensions}
	for i := range o.Paths {
		paths = append(paths, &o.Paths[i])
	}
	db := string(o.DB)
	if !o.DB.IsZero() {
		paths = append(paths, &db)
	}
	for _, path := range paths {
		if *path == "" {
			continue
		}
		var err error
		if *path, err = filepath.Abs(*path); err != nil {
			return o, err
		}
	}
	o.DB = Database(db)
	return o, nil
}

// plan returns the planned runs.
func (o *Options) plan() marks.Plan { return marks.Plan{Runs: o.Runs, Salt: o.Salt, All: o.All} }

// UseSettings replaces the settings of the grading by those that the course has now. The flags win over them.
func (o *Options) UseSettings(c *trial.Course) {
	o.Settings, o.CourseZone, o.CourseDeadline = nil, "", ""
	if c.Settings == nil {
		return
	}
	kept := *c.Settings
	kept.Labs = nil
	if lab := c.Settings.Lab(o.Lab); lab != nil {
		kept.Labs = []settings.Lab{*lab}
		o.CourseDeadline = lab.Due
	}
	o.Settings, o.CourseZone = &kept, kept.Zone
}

// GradedLab returns the lab as it is graded. It applies the settings in the options, so that a report does not change with
// those of the course.
func (o *Options) GradedLab(c *trial.Course) (*marks.Lab, error) {
	return labIn(o.Settings.Apply(c.Labs, o.Parts), o.Lab, o.Parts, o.Race)
}

// Lab returns a lab with the settings of the course and the parts that are graded, and with all runs under the race
// detector if race is true.
func Lab(c *trial.Course, name string, parts []string, race bool) (*marks.Lab, error) {
	return labIn(c.Settings.Apply(c.Labs, parts), name, parts, race)
}

func labIn(table []marks.Lab, name string, parts []string, race bool) (*marks.Lab, error) {
	lab, err := marks.FindLab(table, name)
	if err == nil {
		lab, err = lab.Only(parts)
	}
	if err == nil && race {
		lab = lab.UnderRace()
	}
	return lab, err
}
