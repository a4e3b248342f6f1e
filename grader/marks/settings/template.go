package settings

import (
	"bytes"
	_ "embed"
	"text/template"

	"distlabs/grader/marks"
)

//go:embed course.yaml.tmpl
var templateText string

var fileTemplate = template.Must(template.New("course.yaml").Parse(templateText))

// Template returns a commented course.yaml that states the labs, parts and points of a table. Using it changes no
// grade.
func Template(table []marks.Lab) ([]byte, error) {
	var text bytes.Buffer
	err := fileTemplate.Execute(&text, table)
	return text.Bytes(), err
}
