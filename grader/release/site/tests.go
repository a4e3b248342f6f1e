package site

import (
	"html/template"
	"regexp"

	"distlabs/grader/report/handout"
)

// testStart matches the comment and the name of a test.
var testStart = regexp.MustCompile(`(?m)^(?://.*\n)*func (Test\w+)\(\w+ \*testing\.T\)`)

// findTests finds the tests in the labs' folders. A release has no hidden tests, so the site can't link to one.
func (b *builder) findTests() {
	b.tests = make(map[string]string)
	for _, lab := range b.course.Labs {
		for _, name := range b.codeIn(lab.Dir) {
			for _, m := range testStart.FindAllSubmatch(b.release[name], -1) {
				b.tests[string(m[1])] = name
			}
		}
	}
}

// linkToTest returns the address of a test on the page of a file, or "" if there is no such test.
func (b *builder) linkToTest(from, test string) string {
	if b.tests[test] == "" {
		return ""
	}
	return b.href(from, b.tests[test]) + "#" + test
}

// withAnchors returns coloured code with an anchor above the comment of each test.
func withAnchors(code []byte, language string) (html template.HTML) {
	written := 0
	for _, m := range testStart.FindAllSubmatchIndex(code, -1) {
		anchor := template.HTML(`<span id="` + string(code[m[2]:m[3]]) + `"></span>`)
		html += handout.Coloured(code[written:m[0]], language) + anchor
		written = m[0]
	}
	return html + handout.Coloured(code[written:], language)
}
