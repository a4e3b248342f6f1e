package intake

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
)

// A Wanted says which files are a student's documents for a marked part.
type Wanted struct {
	Lab, Part string
	File      string   // the name in course.yaml; "" selects every document that is the student's alone
	Taken     []string // the files of the lab's other parts

	Provided map[string][]byte // the course's files in the lab's folder, by their names in lower case
}

// documentKinds holds the endings of documents and of their images.
var documentKinds = map[string]marks.DocumentKind{
	".md": marks.Markdown, ".markdown": marks.Markdown,
	".txt": marks.PlainText, ".tex": marks.PlainText, ".rst": marks.PlainText, ".adoc": marks.PlainText, ".typ": marks.PlainText,
	".pdf":  marks.PDF,
	".docx": marks.OtherFormat, ".doc": marks.OtherFormat, ".odt": marks.OtherFormat, ".rtf": marks.OtherFormat,
	".pages": marks.OtherFormat, ".pptx": marks.OtherFormat,
	".png": marks.Image, ".jpg": marks.Image, ".jpeg": marks.Image, ".gif": marks.Image, ".webp": marks.Image, ".svg": marks.Image,
}

func kindOfDocument(name string) marks.DocumentKind {
	ending := strings.ToLower(path.Ext(name))
	if kind, isKnown := documentKinds[ending]; isKnown {
		return kind
	}
	if ending == "" || ending == ".html" { // Moodle's online text is HTML
		return marks.PlainText
	}
	return marks.OtherFormat
}

// A rank says how well a file's name and place fit a part.
type rank int

const (
	notWanted     rank = iota
	otherDocument      // it counts only if there is nothing better
	otherFormat        // such as design.pdf for DESIGN.md
	namedFile
)

// A layout describes the folder or archive around a file.
type layout struct {
	hasLabs        bool // it has folders named after labs, so its other files aren't this lab's
	isOnlyDocument bool // it is an upload without code, so any file may be the work
}

var (
	labNumber = regexp.MustCompile(`(?i)^lab[ _-]?0*(\d+)`)

	// labFolder matches the name of a lab's folder in the course.
	labFolder = regexp.MustCompile(`(?i)(^|/)lab\d+-[^/]+/`)
)

func (t *Tree) layout(isOnlyDocument bool) layout {
	l := layout{isOnlyDocument: isOnlyDocument}
	for _, f := range t.files {
		l.hasLabs = l.hasLabs || f.tree == t && labFolder.MatchString(f.name)
	}
	return l
}

// rank ranks a path in a submission.
func (w *Wanted) rank(name string, l layout) rank {
	lower := strings.ToLower(name)
	if inCloud(path.Base(lower)) {
		lower = path.Join(path.Dir(lower), nameInCloud(path.Base(lower)))
	}
	steps, base := strings.Split(lower, "/"), path.Base(lower)
	folder := -1 // the last step that names a lab
	for i, step := range steps {
		if labNumber.MatchString(step) {
			folder = i
		}
		if courseFolder.MatchString(path.Join(steps[i:]...)) && (l.hasLabs || folder >= 0) || ignored(step) {
			return notWanted
		}
	}
	own, stem := labNumber.FindStringSubmatch(w.Lab), stemOf(base)
	isOtherLab := folder >= 0 && own != nil && labNumber.FindStringSubmatch(steps[folder])[1] != own[1]
	isTaken := slices.ContainsFunc(w.Taken, func(taken string) bool { return stemOf(taken) == stem })
	if isOtherLab || isTaken || path.Ext(base) == ".go" {
		return notWanted
	}
	isInLab := !l.hasLabs || slices.ContainsFunc(steps[:len(steps)-1], labNumber.MatchString)
	isDirectlyInLab := isInLab && (!l.hasLabs || labNumber.MatchString(path.Base(path.Dir(lower))))
	kind, isKnown := documentKinds[path.Ext(base)]
	isDocument := isKnown && kind != marks.Image && stem != "license"
	switch {
	case w.File == "":
		if isInLab && slices.Contains([]string{".md", ".txt", ".pdf"}, path.Ext(base)) && w.Provided[base] == nil {
			return otherDocument
		}
	case isDirectlyInLab && base == strings.ToLower(w.File):
		return namedFile
	case isDirectlyInLab && isDocument && stem == stemOf(w.File):
		return otherFormat
	case isInLab && isDocument, l.isOnlyDocument, strings.Contains(stem, stemOf(w.File)) && w.Provided[base] == nil:
		return otherDocument
	}
	return notWanted
}

// stemOf returns a file's name in lower case and without its ending.
func stemOf(name string) string { return strings.ToLower(strings.TrimSuffix(name, path.Ext(name))) }

// isUnwritten reports whether a file is empty, or has no word that the course's file with its name lacks. A release leaves
// out the lines about unused parts, so the template can't be compared as a whole.
func (w *Wanted) isUnwritten(name string, text []byte) bool {
	if kind := kindOfDocument(name); kind != marks.Markdown && kind != marks.PlainText {
		return len(text) == 0
	}
	wordsIn := func(text []byte) []string {
		return strings.FieldsFunc(string(disk.DecodeAny(text)), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	}
	ours := wordsIn(w.Provided[strings.ToLower(path.Base(name))])
	return !slices.ContainsFunc(wordsIn(text), func(word string) bool { return !slices.Contains(ours, word) })
}
