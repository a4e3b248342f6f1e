package site

import (
	_ "embed"
	"encoding/json"
	"strings"

	"distlabs/labrpc/stage"
)

// Lessons is the folder of the lessons. A lesson is a page with a picture for each numbered item. In the site, a script
// shows one item at a time.
const Lessons = "handouts/lessons"

var (
	//go:embed lesson.js
	lessonScript string
	//go:embed lesson.css
	lessonStyle string
)

// PicturesOf returns the name of the file with the pictures of a page. Only a lesson has such a file.
func PicturesOf(page string) string { return strings.TrimSuffix(page, ".md") + ".pictures.json" }

// pictures returns the pictures of a page, or nil, and adds the files that show them to the site.
func (b *builder) pictures(page string) json.RawMessage {
	pictures := b.release[PicturesOf(page)]
	if pictures != nil {
		b.site["lesson.js"] = []byte(stage.With(lessonScript))
		b.site["lesson.css"] = []byte(stage.Style() + lessonStyle)
	}
	return pictures
}
