package site

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"distlabs/grader/report/handout"
)

var (
	//go:embed query.js
	queryScript string
	//go:embed ranking.js
	rankingScript string
	//go:embed search.js
	boxScript string
)

// searchScript joins the files in a block, which keeps their names apart from those of the page's other scripts.
var searchScript = "\"use strict\";\n{\n" + queryScript + rankingScript + boxScript + "}\n"

// An entry is a [handout.Passage] in the search index.
type entry struct {
	Href  string   `json:"href"` // relative to the site's folder
	Title string   `json:"title"`
	Under string   `json:"under"`
	Text  string   `json:"text"`
	Terms []string `json:"terms,omitempty"`
	Rules []string `json:"rules,omitempty"`

	Answers map[string]string `json:"answers,omitempty"`
}

// addSearch writes the search script and its index. The index is a script too, because a page that is opened from a
// file may not fetch JSON. It follows the order of the course, which breaks ties between results.
func (b *builder) addSearch() error {
	var names []string
	for _, lab := range b.labs {
		names = append(names, lab.pages...)
	}
	index := bytes.NewBufferString("window.searchIndex = [\n")
	for _, name := range slices.Concat(names, b.common, []string{home}, b.lessons) {
		for _, p := range b.passages(name) {
			address := url.URL{Path: b.place(name), Fragment: p.ID}
			line, err := json.Marshal(entry{
				Href:    address.String(),
				Title:   p.Title,
				Under:   p.Under,
				Text:    p.Text,
				Terms:   p.Terms,
				Rules:   p.Rules,
				Answers: p.Answers,
			})
			if err != nil {
				return fmt.Errorf("write the search index: %s: %w", name, err)
			}
			fmt.Fprintf(index, "%s,\n", line)
		}
	}
	index.WriteString("];\n")
	b.site["search-index.js"] = index.Bytes()
	b.site["search.js"] = []byte(searchScript)
	return nil
}

// passages returns what can be found on a page. For a lesson, this is only the title, the file's name and the story,
// because the later sections answer the lesson's question. A lab's first page also has the deadline from its header.
func (b *builder) passages(name string) []*handout.Passage {
	all := b.pages[name].Passages()
	for _, lab := range b.labs {
		if name == lab.pages[0] && lab.Deadline != "" {
			all = append(all, &handout.Passage{Title: "Deadline", Under: lab.Title, Text: "Due " + lab.Deadline})
		}
	}
	if !slices.Contains(b.lessons, name) || len(all) < 2 {
		return all
	}
	story := all[1]
	_, topic, _ := strings.Cut(strings.TrimSuffix(path.Base(name), ".md"), "-") // "figure-8" in lab4-figure-8.md
	terms := []string{strings.ReplaceAll(topic, "-", " ")}
	return []*handout.Passage{{Title: b.title(name), Under: "Lesson", Text: story.Text, Terms: terms}}
}
