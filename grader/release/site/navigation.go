package site

import (
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/report/handout"
)

// A navigation holds the links around a page.
type navigation struct {
	Lab      *Lab // the lab to which the page belongs, or nil
	Pages    []item
	Contents []item
	Previous *item // within the lab
	Next     *item
}

// An item is a link in a list.
type item struct {
	Text    string
	Href    string
	Current bool
	Below   []item
}

// groupPages assigns the pages to the labs. Pages with the name of a lab in other folders, such as quizzes, follow
// its handout. Lessons stay out of the menu to keep it short; the home page and the parts link to them.
func (b *builder) groupPages() {
	var rest []string
	for _, name := range slices.Sorted(maps.Keys(b.pages)) {
		if path.Dir(name) == Lessons {
			b.lessons = append(b.lessons, name)
		} else if name != home {
			rest = append(rest, name)
		}
	}
	for _, lab := range b.course.Labs {
		pages := handout.PagesOf(lab.Dir, func(name string) []byte { return b.release[name] })
		for _, name := range rest {
			if handout.BelongsTo("handouts/"+path.Base(name), lab.Dir) && !slices.Contains(pages, name) {
				pages = append(pages, name)
			}
		}
		rest = slices.DeleteFunc(rest, func(name string) bool { return slices.Contains(pages, name) })
		b.labs = append(b.labs, group{Lab: lab, pages: pages})
	}
	// Pages to which the first one links are more important than the others.
	for _, link := range b.pages[home].Links() {
		if name, _, _ := handout.Target(home, link); slices.Contains(rest, name) {
			b.common = append(b.common, name)
			rest = slices.DeleteFunc(rest, func(other string) bool { return other == name })
		}
	}
	b.common = append(b.common, rest...)
}

// navigation returns the links around the page of a file or folder. They lead to all pages of its own lab, and to the
// entrances of the others.
func (b *builder) navigation(name string) navigation {
	itemOf := func(page string) item {
		return item{Text: b.title(page), Href: b.href(name, page), Current: page == name}
	}
	start := itemOf(home)
	start.Text = "Start"
	n := navigation{Pages: []item{start}}
	folder, _, _ := strings.Cut(name, "/")
	for _, lab := range b.labs {
		entrance := itemOf(lab.pages[0])
		at := slices.Index(lab.pages, name)
		if at >= 0 || folder == lab.Dir {
			n.Lab = &lab.Lab
			for _, page := range lab.pages[1:] {
				entrance.Below = append(entrance.Below, itemOf(page))
			}
		}
		if at > 0 {
			n.Previous = new(itemOf(lab.pages[at-1]))
		}
		if at >= 0 && at+1 < len(lab.pages) {
			n.Next = new(itemOf(lab.pages[at+1]))
		}
		n.Pages = append(n.Pages, entrance)
	}
	for _, page := range b.common {
		n.Pages = append(n.Pages, itemOf(page))
	}
	if page := b.pages[name]; page != nil {
		n.Contents = contents(page.Headings)
	}
	return n
}

// contents returns links to the headings of the levels 2 and 3.
func contents(headings []handout.Heading) []item {
	var items []item
	inSection := false
	for _, heading := range headings {
		link := item{Text: heading.Text, Href: "#" + heading.ID}
		switch {
		case heading.Level == 3 && inSection:
			section := &items[len(items)-1]
			section.Below = append(section.Below, link)
		case heading.Level == 2 || heading.Level == 3:
			items = append(items, link)
			inSection = heading.Level == 2
		}
	}
	return items
}
