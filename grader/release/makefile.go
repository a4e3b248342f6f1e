package release

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// staffLine is the line of the Makefile that includes the staff's targets. In a release,
// noLab replaces this line and everything after it.
const staffLine = "-include grader/staff.mk"

// inputChecks is the file that the Makefile includes to check its command line. Older commits don't have it.
const inputChecks = "labrpc/input.mk"

// inLabHelp begins the line of make help that holds only for labs with their own Makefile.
const inLabHelp = "#\tIn a lab's folder,"

const noLab = `ifeq ($(LAB),)
test stress replay show lint:
	@echo 'make: choose a lab, for example: make $@ LAB=%s' >&2; exit 1
endif

$(check_input)
`

var (
	exampleLab  = regexp.MustCompile(`LAB=lab\d+-\w+`)
	examplePart = regexp.MustCompile(`\d+[A-Z]\b`)
)

// makefile adds the students' part of the Makefile, the file that it includes, and the Makefile of each lab that has one.
func (r *Release) makefile() error {
	body, _, found := strings.Cut(string(r.course.Tree["Makefile"]), "\n"+staffLine+"\n")
	if !found {
		return fmt.Errorf("the Makefile is missing the line %q, which ends the students' section", staffLine)
	}
	lab, _ := r.start()
	r.Files["Makefile"] = fmt.Appendf(nil, "%s\n"+noLab, r.studentsRules(body), lab)
	if text, ok := r.course.Tree[inputChecks]; ok {
		r.Files[inputChecks] = []byte(r.studentsRules(string(text)))
	}
	for _, lab := range r.labs {
		name := lab.Dir + "/Makefile"
		if text, ok := r.course.Tree[name]; ok {
			r.Files[name] = text
		}
	}
	return nil
}

// studentsRules removes a makefile's lines about the grader. Its examples get the lab and the part with which students begin.
func (r *Release) studentsRules(body string) string {
	lab, part := r.start()
	lacksMakefile := slices.ContainsFunc(r.labs, func(l Lab) bool { return !r.course.hasMakefile(l.Dir) })
	var kept []string
	for line := range strings.SplitSeq(body, "\n") {
		if lacksMakefile && strings.HasPrefix(line, inLabHelp) {
			continue
		}
		if strings.HasPrefix(line, "#") {
			line = exampleLab.ReplaceAllString(line, "LAB="+lab)
			line = examplePart.ReplaceAllString(line, part)
		}
		if !strings.Contains(line, "grader/") {
			kept = append(kept, line)
		} else if n := len(kept); kept[n-1] == "#" {
			kept = kept[:n-1] // the empty line before it
		}
	}
	return strings.Join(kept, "\n")
}

// hasMakefile reports whether the lab in the folder dir has its own Makefile, which is optional.
func (c *Course) hasMakefile(dir string) bool { return c.Tree[dir+"/Makefile"] != nil }
