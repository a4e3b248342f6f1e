package site

import (
	"bytes"
	"fmt"
	"html/template"
	"path"
)

// forwarding is a page that sends the browser to another one.
var forwarding = template.Must(template.New("forwarding").Parse(`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url={{.Href}}">
<title>{{.Text}}</title>
<p>This page has moved to <a href="{{.Href}}">{{.Text}}</a>.</p>
</html>
`))

// forwardRuns makes the address handouts/runs/PART.html lead to the page of the part. Sites of earlier releases have
// a page there, to which instructors may have linked.
func (b *builder) forwardRuns() error {
	for _, lab := range b.labs {
		for _, name := range lab.pages {
			if path.Dir(name) != "handouts" {
				continue
			}
			for _, heading := range b.pages[name].Headings {
				if heading.Part() == "" {
					continue
				}
				to := item{Text: heading.Text, Href: "../../" + b.place(name)}
				if heading.Level > 1 {
					to.Href += "#" + heading.ID
				}
				var page bytes.Buffer
				if err := forwarding.Execute(&page, to); err != nil {
					return fmt.Errorf("write the web site: %w", err)
				}
				b.site["handouts/runs/"+heading.Part()+".html"] = page.Bytes()
			}
		}
	}
	return nil
}
