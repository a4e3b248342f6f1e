package release

import (
	"maps"
	"strings"

	"distlabs/grader/release/site"
)

// siteFolder is the folder of a release that holds the web site.
const siteFolder = "site/"

func inSite(name string) bool { return strings.HasPrefix(name, siteFolder) }

// AddSite adds the README and the handouts as a web site, in the folder site. It never contains a solution, because
// instructors may put it on a public server.
func (r *Release) AddSite() (err error) {
	files := maps.Clone(r.Files)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return strings.HasPrefix(name, solutions+"/") })
	if files["README.md"], err = r.readmeText(true); err != nil {
		return err
	}
	var course site.Course
	course.Name, course.Contact = r.course.nameAndContact()
	for _, lab := range r.labs {
		course.Labs = append(course.Labs, site.Lab{Dir: lab.Dir, Title: lab.Title, Deadline: r.deadlines(lab)})
	}
	pages, err := site.Build(files, course)
	for name, text := range pages {
		r.Files[siteFolder+name] = text
	}
	return err
}

// deadlines returns a lab's deadlines for the header of its pages. If they differ, each one names its parts.
func (r *Release) deadlines(lab Lab) string {
	schedule := r.course.Settings.Schedule(lab)
	if len(schedule) == 1 {
		return schedule[0].When()
	}
	var dates []string
	for _, a := range schedule {
		if !a.Deadline.IsZero() {
			dates = append(dates, a.When()+" ("+strings.Join(a.Parts, ", ")+")")
		}
	}
	return strings.Join(dates, ", ")
}
