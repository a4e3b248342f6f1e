package release

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/labrpc/course"
	"distlabs/labrpc/tool/computer"
)

//go:embed README.md.tmpl
var readmeSource string

var readme = template.Must(template.New("README.md").Funcs(template.FuncMap{
	"base":  path.Base,
	"dir":   path.Dir,
	"join":  strings.Join,
	"plain": plain,
}).Parse(readmeSource))

// readmeData is the input of the README's template.
type readmeData struct {
	Name      string
	Contact   string
	First     string // the lab with which students begin
	Part      string // the part with which they begin
	Labs      []labRow
	Schedule  []settings.Assignment
	Weights   bool        // a lab has a share of the grade
	Late      []string    // the rules for late submissions
	FreeDays  string      // the rule for free late days; "" if the course has none
	Marked    []markedRow // the work outside the labs
	Lessons   []lesson
	Models    string // the path of the page that joins the labs; "" if the release has none
	Tutorial  string // the path of the page about projects; "" if the release has none
	Open      []opened
	Unused    string   // the parts that the release omits, although the stubs mention them
	Corrected []string // the files with the new text of corrected stubs
	Reference []handedOut
	Version   string
	Go        string // the version of Go that students should keep
	OnSite    bool   // the page is the first one of the web site

	HasSplitLab bool // a lab with a late penalty in points has several deadlines
}

// A labRow is a row in the README's table of labs.
type labRow struct {
	Lab
	Points int
	Bonus  int
	Share  string // the lab's share of the course grade; "" if it has none
}

// A markedRow is a row about work outside the labs, in the README's table of labs.
type markedRow struct {
	Name, Share string
	Points      int
}

// opened is a row in the README's table of the files that students open.
type opened struct {
	Lab   string
	Stubs []stub
	Types []string // folders
	Rules []string
}

// A stub names a file that students edit, and the parts to which its placeholders belong.
type stub struct{ File, Parts string }

var yourCode = regexp.MustCompile(`Your (?:code|fields) here \(([^)]+)\)`)

// markedParts returns the parts that the placeholders in a stub name.
func markedParts(stub []byte) (parts []string) {
	for _, m := range yourCode.FindAllSubmatch(stub, -1) {
		parts = append(parts, strings.Split(string(m[1]), ", ")...)
	}
	return parts
}

// unusedMarks returns the sorted parts that the stubs name and the release omits.
func (r *Release) unusedMarks() (parts []string) {
	for _, lab := range r.labs {
		for _, name := range r.Files.directly(lab.Dir) {
			if owned(lab, name) {
				parts = append(parts, markedParts(r.Files[name])...)
			}
		}
	}
	slices.Sort(parts)
	return slices.DeleteFunc(slices.Compact(parts), func(part string) bool { return !r.lacks(part) })
}

func (r *Release) opened(lab Lab) opened {
	o := opened{Lab: lab.Dir}
	needed := make(map[string]bool) // by imported package: whether a stub of a released part imports it
	for _, name := range r.Files.Below(lab.Dir) {
		dir := path.Dir(name)
		switch {
		case owned(lab, name):
			parts := markedParts(r.Files[name])
			if parts == nil {
				continue
			}
			parts = slices.DeleteFunc(parts, r.lacks)
			for _, m := range ownImport.FindAllSubmatch(r.Files[name], -1) {
				needed[string(m[1])] = needed[string(m[1])] || len(parts) > 0
			}
			if slices.Sort(parts); len(parts) > 0 {
				o.Stubs = append(o.Stubs, stub{name, strings.Join(slices.Compact(parts), ", ")})
			}
		case strings.HasSuffix(dir, "api") && !slices.Contains(o.Types, dir):
			o.Types = append(o.Types, dir)
		case path.Base(name) == "rules.go":
			o.Rules = append(o.Rules, name)
		}
	}
	for dir, is := range needed {
		if topic, ok := strings.CutSuffix(dir, "api"); ok && !is {
			o.Types = slices.DeleteFunc(o.Types, func(name string) bool { return name == dir })
			o.Rules = slices.DeleteFunc(o.Rules, func(name string) bool { return path.Dir(name) == topic+"test" })
		}
	}
	o.Rules = slices.DeleteFunc(o.Rules, func(name string) bool {
		parts := r.course.partsUsing(lab, path.Dir(name))
		return parts != nil && !slices.ContainsFunc(parts, func(part string) bool { return !r.lacks(part) })
	})
	slices.SortStableFunc(o.Stubs, func(a, b stub) int { return strings.Compare(a.Parts, b.Parts) })
	return o
}

// partsUsing returns the parts whose public tests are in files that import the package in a folder. The further tests
// do not count, because they share one file for all parts.
func (c *Course) partsUsing(lab Lab, dir string) []string {
	importing := make(Tree)
	for _, name := range c.Tree.directly(lab.Dir) {
		if path.Base(name) != course.FurtherTests && bytes.Contains(c.Tree[name], []byte(`"distlabs/`+dir+`"`)) {
			importing[name] = c.Tree[name]
		}
	}
	return publicParts(importing, lab)
}

// A handedOut is a row in the README's list of solutions.
type handedOut struct {
	Lab string
	For string // the lab that builds on it; "" if none does
}

// readme adds the README.
func (r *Release) readme() (err error) {
	r.Files["README.md"], err = r.readmeText(false)
	return err
}

func (r *Release) readmeText(onSite bool) ([]byte, error) {
	data := readmeData{Version: r.Version, Go: computer.Tested, Late: r.lateRules(), OnSite: onSite}
	data.Name, data.Contact = r.course.nameAndContact()
	data.First, data.Part = r.start()
	data.Schedule = r.course.Settings.Schedule(r.labs...)
	data.FreeDays = r.freeDaysRule()
	for _, work := range r.course.Settings.MarkedWork() {
		data.Marked = append(data.Marked, markedRow{work.Name, percent(r.course.Settings.ShareOf(work.Weight)), work.Points})
		data.Weights = true
	}
	data.Lessons = r.lessons()
	if r.Files[modelsPage] != nil {
		data.Models = modelsPage
	}
	if r.Files[tutorialPage] != nil {
		data.Tutorial = tutorialPage
	}
	data.Corrected = r.Files.Below(path.Clean(correctedFolder))
	data.Unused = strings.Join(r.unusedMarks(), ", ")
	for _, lab := range r.labs {
		row := r.row(lab)
		data.Labs = append(data.Labs, row)
		hasPenaltyInPoints := lab.Late.PerDay > 0 && lab.Late.PercentOf == 0
		data.HasSplitLab = data.HasSplitLab || hasPenaltyInPoints && len(r.course.Settings.Schedule(lab)) > 1
		data.Weights = data.Weights || row.Share != ""
		data.Open = append(data.Open, r.opened(lab))
	}
	for _, dir := range r.reference {
		row := handedOut{Lab: dir}
		for _, lab := range r.labs {
			if slices.Contains(lab.On, dir) {
				row.For = lab.Dir
			}
		}
		data.Reference = append(data.Reference, row)
	}
	var page bytes.Buffer
	err := readme.Execute(&page, data)
	return page.Bytes(), err
}

func (c *Course) nameAndContact() (name, contact string) {
	if c.Settings != nil {
		name, contact = c.Settings.Name, c.Settings.Contact
	}
	return cmp.Or(name, "distlabs"), contact
}

func (r *Release) row(lab Lab) labRow {
	row := labRow{Lab: lab, Points: lab.Points()}
	for _, part := range lab.AllParts() {
		if part.Bonus {
			row.Bonus += part.Points()
		}
	}
	if share := r.course.Settings.Share(lab.Dir); share > 0 {
		row.Share = percent(share)
	}
	return row
}

func percent(share float64) string { return fmt.Sprintf("%.3g %%", share) }

// freeDaysRule describes the free late days, or returns "".
func (r *Release) freeDaysRule() string {
	budget := r.course.Settings.Budget()
	if budget == 0 {
		return ""
	}
	var limits []int
	var named []string
	for _, lab := range r.labs {
		if r.course.Settings.Lab(lab.Dir) != nil {
			limits = append(limits, lab.Late.FreeLimit)
			named = append(named, fmt.Sprintf("%d in %s", lab.Late.FreeLimit, lab.Dir))
		}
	}
	rule := fmt.Sprintf("You have %s for the term.", format.Counted(budget, "free late day"))
	if limits = slices.Compact(limits); len(limits) > 1 {
		rule += fmt.Sprintf(" At each deadline, you can use at most %s.", format.Series(named, "and"))
	} else if len(limits) == 1 && limits[0] < budget {
		rule += fmt.Sprintf(" You can use at most %d at each deadline.", limits[0])
	}
	return rule + " They are used automatically, in the order of the deadlines, and each report says how many you have " +
		"left. A pair can use only the days that both partners have, and both are charged. If you submit with git, a late " +
		"push uses free days whenever it improves your score, even by one point."
}

// lateRules returns the rule for late submissions of each lab that has one, or one rule if it applies to all labs.
func (r *Release) lateRules() []string {
	var rules, named []string
	for _, lab := range r.labs {
		if lab.Late.PerDay > 0 || lab.Late.TakesAll {
			rules = append(rules, lateRule(lab.Late))
			named = append(named, lab.Dir+": "+lateRule(lab.Late))
		}
	}
	if len(rules) == len(r.labs) && len(slices.Compact(rules)) == 1 {
		return rules[:1]
	}
	return named
}

// lateRule describes a late rule. It doesn't convert a percentage to points, because each of a lab's deadlines can be
// worth a different number.
func lateRule(l marks.Late) string {
	if l.PercentOf == 0 {
		return l.String()
	}
	rule := fmt.Sprintf("Each late day costs %d%% of the points due at that deadline", l.PerDay)
	if l.Most > 0 {
		rule += fmt.Sprintf(", up to %d%%", l.Most)
	}
	rule += ". Part of a day counts as a day. The cost is rounded down."
	if l.Grace > 0 {
		rule += fmt.Sprintf(" A delay of up to %s is free.", format.Length(l.Grace))
	}
	if l.Until > 0 {
		rule += fmt.Sprintf(" Submissions close %s after the deadline, and later work earns no points.", format.Length(l.Until))
	}
	return rule
}

// addressOrMarkup matches the address of a web site, a mail address, or a character with a meaning in Markdown.
var addressOrMarkup = regexp.MustCompile(
	`<?(https?://[\w./~%?=&#+:-]*[\w/]|\w[\w.+-]*@[a-zA-Z0-9-]+(?:\.[a-zA-Z0-9-]+)+)>?|[\\*_\[\]<>|&#~$` + "`]")

// plain returns Markdown that shows a line of text as it is. Addresses in it become links.
func plain(text string) string {
	return addressOrMarkup.ReplaceAllStringFunc(text, func(found string) string {
		if address := addressOrMarkup.FindStringSubmatch(found)[1]; address != "" {
			return "<" + address + ">"
		}
		return `\` + found
	})
}
