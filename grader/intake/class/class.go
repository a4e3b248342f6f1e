// Package class works out what to grade, before any test runs: whose each submission is, when it was due and submitted,
// which commits could count, and what is in doubt. It has one [Entry] for each submission.
//
//	c := class.New(inputs, sources, decisions) // matches the submissions to the roster
//	err := c.ApplyLists()                      // the deadlines, and the times and commits that the staff have listed
//	c.GrantFreeDays(balances)                  // only if the course has free days
//	_, err = c.ReadMarks(files)                // the points for marked parts
//	c.Read(ctx, access, previous)              // the files, and for a repository the evidence
//
// Only Read opens the submissions, so the other steps can report their errors without a sandbox. The package reads no
// report and writes no file. The caller passes in what the last grading knew, and stores [Class.Facts] for the next.
package class

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/sandbox"
)

// Inputs holds what the staff have given for a class.
type Inputs struct {
	Lab    *marks.Lab
	Paths  []string        // the submissions or the export
	Unseen Unseen          // what the lists of repositories name, but the clones may lack
	Dates  *deadline.Dates // [Class.ApplyLists] completes them

	Roster      *people.List // empty if there is none
	RosterFile  string
	RosterSaved time.Time

	Commit  map[string]string // the commits that -commit forces, by a name or an identifier
	Commits map[string]string // the commits that counted in the report that is regraded, by submission ID

	Jobs        int
	IsForReport bool // otherwise only the files are needed, and no commit is chosen
	IsRegrade   bool // the evidence is that of the last grading, so newer commits don't count
	DryRun      bool // the preview lists every doubt, because no report will
	Alone       bool // the files of the labs that Lab builds on are not needed
}

// A Class holds the submissions for one assignment, and the students without one.
type Class struct {
	Inputs
	Entries   []*Entry // in the order of Matching.Uploads
	Discarded []*Entry // the attempts that aren't graded, because a hand_in cell names another
	Absent    []Absent
	Matching  *matching.Matching
	Remarks   deadline.Remarks // about the staff's lists

	access         Access
	previous       Previous
	missingFetches []string // warnings
	hasFreeDays    bool
	unusedMarks    []string // describes the rows and sheets that have no effect
}

// An Absent is a student on the roster whose submission is missing or unclear.
type Absent struct {
	Team     people.Team // it has exactly one row
	Deadline deadline.Deadline
	HasMark  bool // a sheet has a mark that suggests a submission

	balances []marks.Balance // the student's only one; nil if the course has no free days
}

// Access says how the submissions can be read.
type Access struct {
	Course       Course
	Box          sandbox.Sandbox // for git; may be nil
	LacksSandbox bool            // git must not run, so a dry run can't read the repositories
}

// A Course selects a lab's files from a submission. It is implemented by runner.Course.
type Course interface {
	Read(intake.Source, *marks.Lab) (*intake.Submission, error)
	Inspect(intake.Source, *marks.Lab) intake.Source
	Stubs(*marks.Lab) (map[string][]byte, error)
	StubsOf(*marks.Lab) (map[string][]byte, error)
}

// Previous holds what earlier gradings knew. Without any, it is zero.
type Previous struct {
	GradedAt       time.Time
	Facts          map[string]Facts            // by submission ID
	Grades         map[string]*marks.Grade     // by submission ID; only repositories need them
	Versions       map[string]matching.Version // by [matching.VersionKey]
	Absent         []people.Person             // the students who had clearly submitted nothing
	BeforeDeadline bool                        // the deadlines selected the commits

	// PastDeadline is the deadline of the assignment before this one, and PastDeadlineOnLab that of the last one on the
	// same lab. Each is zero if there is none. Only repositories need them.
	PastDeadline, PastDeadlineOnLab time.Time
}

// New matches the submissions to the roster. decisions is nil, or has an element for each row.
func New(in Inputs, sources []intake.Source, decisions []matching.Decision) *Class {
	c := &Class{Inputs: in, Matching: matching.New(in.Roster.Rows, decisions, TeamsOf(sources))}
	uploads := c.Matching.Uploads
	c.Matching.Discard()
	members, teams := c.Matching.Members(), c.Matching.Students()
	for i, u := range uploads {
		e := &Entry{Source: sources[i], Upload: u, class: c, found: sources[i]}
		if u.Index < 0 {
			c.Discarded = append(c.Discarded, e)
			continue
		}
		e.Members = members[u.Index]
		e.Team = teams[u.Index]
		c.Entries = append(c.Entries, e)
	}
	for _, team := range teams[len(c.Entries):] {
		c.Absent = append(c.Absent, Absent{Team: team})
	}
	return c
}

// TeamsOf returns the teams that [New] matches to the roster.
func TeamsOf(sources []intake.Source) []people.Team {
	all := intake.Teams(sources)
	for i := range all { // the staff may copy a name from the report's folders
		all[i].Names = append(all[i].Names, format.Slug(all[i].Names[0]))
	}
	return all
}

// Sources returns the source of each entry.
func (c *Class) Sources() (all []intake.Source) {
	for _, e := range c.Entries {
		all = append(all, e.Source)
	}
	return all
}

// Teams returns the team of each entry, followed by those of the absent students. A row of a list refers to them by
// their indexes.
func (c *Class) Teams() (all []people.Team) {
	for _, e := range c.Entries {
		all = append(all, e.Team)
	}
	for _, a := range c.Absent {
		all = append(all, a.Team)
	}
	return all
}

// Entry returns the graded submission with an ID, or nil.
func (c *Class) Entry(id string) *Entry {
	if i := slices.IndexFunc(c.Entries, func(e *Entry) bool { return e.Source.ID == id }); i >= 0 {
		return c.Entries[i]
	}
	return nil
}

// Read reads the submissions, and completes their entries.
func (c *Class) Read(ctx context.Context, access Access, previous Previous) {
	c.access, c.previous = access, previous
	needed := c.Lab
	if c.Alone {
		needed = c.Lab.Alone()
	}
	c.inParallel(func(e *Entry) { e.read(ctx, needed) })
	c.reviewUploads(needed)

	fetches := c.classFetches()
	c.inParallel(func(e *Entry) {
		e.settleTime()
		e.findCandidates(fetches)
		e.noteListing()
		e.noteUnreadWork()
		e.readDocuments()
		e.findWriteUps()
	})
	c.noteDoubts()
	c.missingFetches = c.noteFetchWarnings()
}

// inParallel calls f for each entry, and waits until all calls have returned.
func (c *Class) inParallel(f func(*Entry)) {
	var group errgroup.Group
	group.SetLimit(max(1, c.Jobs))
	for _, e := range c.Entries {
		group.Go(func() error {
			f(e)
			return nil
		})
	}
	group.Wait()
}

func (c *Class) inspect(src intake.Source) intake.Source { return c.access.Course.Inspect(src, c.Lab) }

// Facts returns what the record stores about each entry, by its ID. For a repository, this includes the commit that
// counts so far.
func (c *Class) Facts() map[string]Facts {
	all := make(map[string]Facts)
	for _, e := range c.Entries {
		facts := e.Facts
		if e.Repository != nil {
			facts = e.Repository.facts()
		}
		all[e.Source.ID] = e.withMarkedFiles(facts)
	}
	return all
}
