package release

import (
	"fmt"
	"regexp"
	"strings"
)

// staffLine is the line of the Makefile that includes the staff's targets. In a release,
// noLab replaces this line and everything after it.
const staffLine = "-include grader/staff.mk"

// inputChecks is the file that the Makefile includes to check its command line.
const inputChecks = "labrpc/input.mk"

// labMakefile is the Makefile of a lab that doesn't have its own. The README promises one in every lab's folder.
const labMakefile = `# In this folder, make test PART=… is the same as make test LAB=… PART=… in the course's top folder.
# This file belongs to the course. Do not submit it.

LAB = %s
top = ..
$(info The commands and paths below are for the course's top folder (cd ..).)
include ../Makefile
`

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

// makefile adds the students' part of the Makefile, the file that it includes, and a Makefile for each lab.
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
		if r.Files[name] = r.course.Tree[name]; r.Files[name] == nil {
			r.Files[name] = fmt.Appendf(nil, labMakefile, lab.Dir)
		}
	}
	return nil
}

// studentsRules removes a makefile's lines about the grader. Its examples get the lab and the part with which students begin.
func (r *Release) studentsRules(body string) string {
	lab, part := r.start()
	var kept []string
	for line := range strings.SplitSeq(body, "\n") {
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
