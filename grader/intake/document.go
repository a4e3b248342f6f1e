package intake

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/url"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
)

// The most files that a report keeps of one document.
const (
	maxDocuments = 10
	maxImages    = 30
)

// ReadDocument reads what a student has handed in for a marked part. The submission's Files identify the version, and
// its Document has the contents. It returns an error only for a fault of the computer, because the staff can open an
// unreadable submission themselves.
func (h Source) ReadDocument(box sandbox.Sandbox, w *Wanted) (*Submission, error) {
	h.Wanted, h.course.skipsCode = w, true
	sub, err := h.readDocument(box)
	if failed := cmp.Or(sub.Commit.Fault(), err); fault.Is(failed) || errors.Is(failed, errNoClone) {
		return &Submission{Student: h.Student}, fault.Errorf("%v", failed)
	}
	if err != nil {
		sub = &Submission{Student: h.Student, Commit: sub.Commit, Document: &marks.Document{Name: w.File}}
		if !IsMistake(err) || errors.As(err, new(refusal)) {
			sub.Document.Problem = pathless(err, h.Path).Error()
			sub.Files = map[string][]byte{"": []byte(h.Checksum())} // a mark belongs to this upload
		}
		return sub, nil
	}
	h.ReadHistory(box, sub, nil)
	return sub, sub.Commit.Fault()
}

func (h Source) readDocument(box sandbox.Sandbox) (*Submission, error) {
	isCheckout := h.IsRepository() && gitDir(h.home()) != h.home() && h.Revision.Name == "" && h.Revision.Before.IsZero()
	var tree *Tree
	var commit *Commit
	var err error
	if isCheckout {
		tree, commit, err = h.readRepository(box, gitDir(h.home()), Revision{})
	} else {
		tree, commit, err = h.read(box)
	}
	sub := &Submission{Student: h.Student, Commit: commit}
	if err == nil {
		err = h.Wanted.take(tree, sub)
	}
	if !isCheckout || fault.Is(err) {
		return sub, err
	}
	// As with code, a clone's own files count if they differ from its last commit.
	own := &Submission{Student: h.Student, Commit: commit}
	tree = newTree(1)
	tree.git = gitDir(h.home())
	if _, dirErr := openDir(h.home(), tree); dirErr != nil || h.Wanted.take(tree, own) != nil || len(own.Files) == 0 {
		return sub, err
	}
	if err != nil {
		own.Commit = &Commit{unread: pathless(err, h.Path).Error()}
		return own, nil
	}
	for name, at := range own.Paths {
		if !bytes.Equal(withLF(own.Files[name]), withLF(sub.Files[name])) {
			commit.Uncommitted = append(commit.Uncommitted, at)
		}
	}
	if slices.Sort(commit.Uncommitted); commit.Uncommitted != nil {
		return own, nil
	}
	return sub, nil
}

// take fills in a submission from the documents in a tree.
func (w *Wanted) take(t *Tree, sub *Submission) error {
	sub.Files, sub.Paths = make(map[string][]byte), make(map[string]string)
	sub.Document = &marks.Document{Name: w.File}
	all := slices.Clone(t.others)
	for _, p := range t.packed {
		all = append(all, p.file)
	}
	layouts := make(map[*Tree]layout)
	for _, f := range all {
		if _, isKnown := layouts[f.tree]; !isKnown {
			layouts[f.tree] = f.tree.layout(len(t.files) == 0 && t.git == "")
		}
	}
	rankOf := func(f *file) rank { return w.rank(f.name, layouts[f.tree]) }
	slices.SortStableFunc(all, func(a, b *file) int {
		return cmp.Or(cmp.Compare(rankOf(b), rankOf(a)), uppermostFirst(a.name, b.name))
	})
	r := &documentReader{tree: t, folder: path.Join("_documents", format.Slug(w.Part)), left: marks.MaxDocumentBytes}
	d, counted := sub.Document, notWanted
	for _, f := range all {
		if rankOf(f) == notWanted || len(d.Files)+len(d.Others) == maxDocuments {
			break
		}
		read, text, err := r.read(f)
		if err != nil {
			return fmt.Errorf("%s: %w", format.Plain(f.name), err)
		}
		if text != nil && w.isUnwritten(f.name, text) {
			continue
		}
		if counted = max(counted, min(rankOf(f), otherFormat)); rankOf(f) < counted {
			d.Others = append(d.Others, read)
			continue
		}
		name := path.Base(f.name)
		for sub.Files[name] != nil {
			name += "+"
		}
		if text == nil { // it is beyond the limits
			text = fmt.Appendf(nil, "%x", sha256.Sum256(fmt.Appendln(nil, f.size, t.blobIDs[f.name])))
		}
		d.Files, sub.Files[name], sub.Paths[name] = append(d.Files, read), text, f.name
	}
	for _, f := range all {
		if kindOfDocument(f.name) != marks.Image || len(d.Images) == maxImages || !mentions(d.Files, f.name) {
			continue
		}
		if i := slices.IndexFunc(d.Others, func(other marks.DocumentFile) bool { return other.Path == f.name }); i >= 0 {
			d.Images = append(d.Images, d.Others[i])
			d.Others = slices.Delete(d.Others, i, i+1)
		} else if read, _, err := r.read(f); err == nil { // the text is worth showing without it
			d.Images = append(d.Images, read)
		}
	}
	return nil
}

// mentions reports whether any Markdown file has the name of an image.
func mentions(files []marks.DocumentFile, image string) bool {
	base := strings.ToLower(path.Base(image))
	return slices.ContainsFunc(files, func(f marks.DocumentFile) bool {
		if f.Kind != marks.Markdown {
			return false
		}
		text := strings.ToLower(string(disk.DecodeAny(f.Data)))
		return strings.Contains(text, base) || strings.Contains(text, strings.ToLower(url.PathEscape(path.Base(image))))
	})
}

// A documentReader reads a document's files within the limits.
type documentReader struct {
	tree   *Tree
	folder string // for the report's copies
	copies int
	left   int64 // bytes
}

// read describes a file. It also returns the contents, unless the file is larger than a whole document may be.
func (r *documentReader) read(f *file) (_ marks.DocumentFile, text []byte, err error) {
	d := marks.DocumentFile{Path: f.name, Kind: kindOfDocument(f.name), Size: f.size}
	if f.size > marks.MaxDocumentBytes || inCloud(path.Base(f.name)) {
		return d, nil, nil
	}
	keep := func(_ *file, from io.Reader) (err error) {
		text, err = io.ReadAll(io.LimitReader(from, marks.MaxDocumentBytes+1)) // the size in an archive may be wrong
		return err
	}
	if f.open != nil {
		text, err = readAll(f.open, marks.MaxDocumentBytes+1)
	} else {
		for _, fetch := range r.tree.fetches {
			err = cmp.Or(err, fetch(map[*file]bool{f: true}, keep))
		}
	}
	if err != nil || text == nil {
		return d, nil, err
	}
	d.Size = int64(len(text))
	isText := d.Kind == marks.Markdown || d.Kind == marks.PlainText
	if d.Size > r.left || isText && d.Size > marks.MaxDocumentText {
		return d, text, nil
	}
	r.left -= d.Size
	r.copies++
	d.Data, d.Stored = text, path.Join(r.folder, fmt.Sprint(r.copies, storedEnding(f.name)))
	return d, text, nil
}

// storedEnding returns the ending for the report's copy of a file. A browser must not run an unknown kind of file.
func storedEnding(name string) string {
	ending := strings.ToLower(filepath.Ext(name))
	if _, isKnown := documentKinds[ending]; isKnown {
		return ending
	}
	if packedName(name) {
		return archiveKind(name)
	}
	return ".txt"
}
