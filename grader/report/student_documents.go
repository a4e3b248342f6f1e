package report

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/report/document"
)

// maxEmbeddedBytes limits the images and attachments of the documents in a self-contained page, because many platforms
// accept only files of up to 2 MB.
const maxEmbeddedBytes = 1 << 20

// documentsFolder is where each [marks.DocumentFile.Stored] is, in both folders of a student.
const documentsFolder = "_documents"

// A documentView is a marked part's document on a page, with its mark.
type documentView struct {
	marks.Mark
	Page   *gradePage
	Files  []fileView // the version that counts
	Others []fileView
}

// A fileView is one of a document's files. If it has neither a body nor a link, Problem says why.
type fileView struct {
	Path    string
	Body    template.HTML
	Link    template.URL
	Problem string
}

// Name returns the name under which a browser saves the file.
func (f fileView) Name() string { return path.Base(f.Path) }

// IsEmbedded reports whether the link contains the file.
func (f fileView) IsEmbedded() bool { return strings.HasPrefix(string(f.Link), "data:") }

// Documents returns the documents that the staff mark.
func (p *gradePage) Documents() (all []documentView) {
	images := &document.Images{Room: marks.MaxDocumentBytes}
	if p.Alone() {
		images.Room = maxEmbeddedBytes
	}
	for _, m := range p.Grade.Marks {
		if m.Document == nil {
			continue
		}
		v := documentView{Mark: m, Page: p}
		for _, f := range m.Document.Files {
			v.Files = append(v.Files, p.viewFile(m.Document, f, images))
		}
		for _, f := range m.Document.Others {
			v.Others = append(v.Others, p.viewFile(m.Document, f, images))
		}
		all = append(all, v)
	}
	return all
}

func (p *gradePage) viewFile(d *marks.Document, f marks.DocumentFile, images *document.Images) fileView {
	v, data := fileView{Path: f.Path}, p.readStored(f)
	switch {
	case f.Stored == "":
		v.Problem = fmt.Sprintf("This file is too large for the report, which keeps up to %d MB of each text and %d MB in all.",
			marks.MaxDocumentText>>20, marks.MaxDocumentBytes>>20)
	case data == nil:
		v.Problem = "The report's copy of this file is missing."
	case f.Kind == marks.Markdown:
		images.Read = func(link string) []byte { return p.readStored(imageFor(d, f, link)) }
		v.Body = document.Markdown(data, images)
	case f.Kind == marks.PlainText:
		v.Body = document.Plain(data)
	case f.Kind == marks.Image:
		v.Body = images.Embed(data, f.Path, "")
	case !isAttachment(f):
		v.Problem = "The report can't show this kind of file."
	case !p.Alone():
		v.Link = template.URL((&url.URL{Path: f.Stored}).String())
	case len(data) <= images.Room:
		images.Room -= len(data)
		v.Link = template.URL("data:application/octet-stream;base64," + base64.StdEncoding.EncodeToString(data))
	default:
		v.Problem = "This file is too large to include here."
	}
	return v
}

// isAttachment reports whether a page may link to a file. It must not link to anything that a browser could run as a page.
func isAttachment(f marks.DocumentFile) bool {
	return filepath.IsLocal(f.Stored) &&
		slices.Contains([]string{".pdf", ".doc", ".docx", ".odt", ".pages", ".rtf"}, strings.ToLower(path.Ext(f.Stored)))
}

// readStored returns the report's copy of a file, or nil.
func (p *gradePage) readStored(f marks.DocumentFile) []byte {
	if !filepath.IsLocal(f.Stored) {
		return nil
	}
	data, _ := os.ReadFile(filepath.Join(p.staffFolder(), f.Stored)) // the page says that it is missing
	return data
}

// staffFolder returns the folder of the staff's page about the same result.
func (p *gradePage) staffFolder() string {
	if p.Staff {
		return p.folder
	}
	return filepath.Join(cmp.Or(p.folder, p.embedDir), "..", "..", "staff", p.Grade.Slug)
}

// imageFor returns the image that a link in a Markdown file means, or else a file that isn't stored. Uploads to a platform
// lose their folders, so the name alone can match too.
func imageFor(d *marks.Document, from marks.DocumentFile, link string) marks.DocumentFile {
	want := path.Join(path.Dir(from.Path), strings.ReplaceAll(link, `\`, "/"))
	for _, key := range []func(string) string{path.Clean, path.Base} {
		for _, image := range d.Images {
			if strings.EqualFold(key(image.Path), key(want)) {
				return image
			}
		}
	}
	return marks.DocumentFile{}
}

// shareAttachments copies the files that a student's page links to into its folder.
func (p *gradePage) shareAttachments() error {
	files := make(map[string][]byte)
	for _, m := range p.Grade.Marks {
		for _, f := range m.Document.AllFiles() {
			if !p.Staff && isAttachment(*f) {
				files[f.Stored] = p.readStored(*f)
			}
		}
	}
	return disk.WriteAll(p.folder, files)
}

// Version says which version of the document counts, or returns "".
func (v documentView) Version() string { return versionOf(v.Mark) }

func versionOf(m marks.Mark) string {
	d := m.Document
	if d == nil || len(d.Files) == 0 {
		return ""
	}
	var names []string
	for _, f := range d.Files {
		names = append(names, f.Path)
	}
	text := fmt.Sprintf("The mark for %s is for %s", m.Name, format.Series(names, "and"))
	switch {
	case d.Commit.ID != "":
		return fmt.Sprintf("%s in %s.", text, d.Commit)
	case !d.At.IsZero():
		return fmt.Sprintf("%s, as submitted on %s.", text, format.Time(d.At))
	}
	return text + "."
}

// IsMisnamed reports whether the student handed in other documents instead of the one that the course asks for.
func (v documentView) IsMisnamed() bool {
	isNamed := func(f fileView) bool { return strings.EqualFold(f.Name(), path.Base(v.Document.Name)) }
	return v.Files != nil && !slices.ContainsFunc(v.Files, isNamed)
}

// ForceFlag returns the flag of the grade command that makes another commit count.
func (v documentView) ForceFlag(commit string) string {
	return format.ShellFlag("-commit", v.Page.Grade.Student+"="+commit)
}

// isMissing reports whether a mark is 0 because there was nothing to mark.
func isMissing(m marks.Mark) bool { return m.Document.IsMissing() && m.Points == 0 && !m.IsPending }

// isOnlyDocuments reports whether a result consists of documents, whose marks the page shows beside them.
func isOnlyDocuments(g *marks.Grade) bool {
	return len(g.Parts) == 0 && !slices.ContainsFunc(g.Marks, func(m marks.Mark) bool { return m.Document == nil })
}

// documentForStudent returns the version that counts, without what is only for the staff. d may be nil.
func documentForStudent(d *marks.Document) *marks.Document {
	if d == nil {
		return nil
	}
	shown := *d
	shown.Others, shown.Later = nil, nil
	if shown.Problem != "" {
		shown.Problem = "the staff will review your submission"
	}
	return &shown
}
