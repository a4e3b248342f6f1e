package runner

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
)

// Work counts as unread unless the grader has seen that there is none.
func TestUnreadWork(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stub, work, counter := string(stubs["greet.go"]), string(reference["greet.go"]), string(reference["counter.go"])
	zipped := func(name, text string) string {
		return intaketest.Packed(t, "x.zip", intaketest.Entry{Name: name, Text: text, Kind: tar.TypeReg})
	}
	archive := zipped("greet.go", work)
	flipped, encrypted := []byte(archive), []byte(archive)
	flipped[70] ^= 0xff
	encrypted[strings.Index(archive, "PK\x01\x02")+8] |= 1

	type files = map[string]string
	for name, tc := range map[string]struct {
		files files
		want  string // a part of the reason; "" if nothing is unread
	}{
		"unsupported":      {files{"a.7z": "7z"}, "a.7z"},
		"a disk image":     {files{"a.dmg": "x"}, "a.dmg"},
		"encrypted":        {files{"a.zip": string(encrypted)}, "password"},
		"cut off":          {files{"a.zip": archive[:80]}, "a.zip"},
		"a wrong byte":     {files{"a.zip": string(flipped)}, "damaged"},
		"deeply nested":    {files{"a.zip": zipped("b.zip", zipped("c.zip", archive))}, "c.zip"},
		"too large":        {files{"greet.go": work + strings.Repeat("\n", 1<<20)}, "greet.go"},
		"two attempts":     {files{"v1/greet.go": work, "v2/mine.go": work}, "v2/mine.go"},
		"two versions":     {files{"a.zip": archive, "b.zip": zipped("greet.go", work+"//")}, "a.zip"},
		"beside the stubs": {files{"greet.go": stub, "a.zip": archive}, "a.zip"},
		"nested beside it": {files{"greet.go": work, "a.zip": zipped("b.zip", zipped("c.zip", archive))}, "a.zip"},
		"beside one part":  {files{"counter.go": counter, "a.rar": "Rar"}, "a.rar"},
		"beside all parts": {files{"counter.go": counter, "greet.go": work, "a.7z": "7z"}, "a.7z"},

		"nothing":          {files{}, ""},
		"an empty file":    {files{"a.zip": ""}, ""},
		"a PDF":            {files{"a.zip": zipped("a.pdf", "%PDF")}, ""},
		"the wrong lab":    {files{"lab1-till/till.go": "package till"}, ""},
		"a nested copy":    {files{"greet.go": work, "a.zip": zipped("b.zip", archive)}, ""},
		"stubs twice":      {files{"v1/greet.go": stub, "v2/greet.go": stub}, ""},
		"stubs and a copy": {files{"greet.go": stub, "a.zip": zipped("greet.go", stub)}, ""},
	} {
		dir := t.TempDir()
		intaketest.Write(t, dir, tc.files)
		got := course.Inspect(intake.At(dir), lab).UnreadWork
		require.Contains(t, got.Why, tc.want, name)
		require.Equal(t, tc.want == "", got == intake.UnreadWork{}, name)
	}
}

// An upload is a file with a modification time. Its name may end in "@" and its age in hours, which is otherwise 10.
type upload struct{ name, text string }

func (u upload) split() (name string, at time.Time) {
	name, age, _ := strings.Cut(u.name, "@")
	hours, err := strconv.Atoi(age)
	if err != nil {
		hours = 10
	}
	return name, time.Date(2026, 11, 30, -hours, 0, 0, 0, time.UTC)
}

func writeUploads(t *testing.T, dir string, all ...upload) {
	for _, u := range all {
		name, at := u.split()
		intaketest.Write(t, dir, map[string]string{name: u.text})
		require.NoError(t, os.Chtimes(filepath.Join(dir, name), at, at))
	}
}

func packUploads(t *testing.T, isTar bool, all ...upload) string {
	var b bytes.Buffer
	tarred, zipped := tar.NewWriter(&b), zip.NewWriter(&b)
	for _, u := range all {
		name, at := u.split()
		var w io.Writer = tarred
		var err error
		if isTar {
			err = tarred.WriteHeader(&tar.Header{Name: name, ModTime: at, Size: int64(len(u.text))})
		} else {
			w, err = zipped.CreateHeader(&zip.FileHeader{Name: name, Modified: at})
		}
		require.NoError(t, err)
		_, err = io.WriteString(w, u.text)
		require.NoError(t, err)
	}
	if isTar {
		require.NoError(t, tarred.Close())
	} else {
		require.NoError(t, zipped.Close())
	}
	return b.String()
}

func gzipped(t *testing.T, text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, err := io.WriteString(w, text)
	require.NoError(t, errors.Join(err, w.Close()))
	return b.String()
}

// The same uploads are read as a folder, a .zip, a .tar, a commit and an export of Moodle.
func TestUnreadWorkBesideOtherFiles(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stub, first := string(stubs["greet.go"]), string(reference["greet.go"])
	second := first + "\nfunc second() {}\n"
	counter := upload{"counter.go", string(reference["counter.go"])}
	greet := upload{"greet.go", first}
	zipOf := func(all ...upload) string { return packUploads(t, false, all...) }
	const sevenZip = "7z\xbc\xaf\x27\x1c and so on"

	type uploads = []upload
	for name, tc := range map[string]struct {
		uploads    uploads
		holds      string // the forms with unread work
		ifRejected bool
		inMoodle   string // the version of greet.go that Moodle's export gives, if that matters
	}{
		"a newer archive": {
			uploads:  uploads{counter, greet, {"a.zip@2", zipOf(upload{"greet.go@3", second})}},
			holds:    "folder zip tar moodle",
			inMoodle: first,
		},
		"an older archive whose clock was wrong": {
			uploads:  uploads{counter, greet, {"a.zip@20", zipOf(upload{"greet.go@1", second})}},
			holds:    "folder moodle",
			inMoodle: first,
		},
		"a newer archive of older files": {
			uploads:  uploads{counter, greet, {"a.zip@2", zipOf(upload{"greet.go@30", second})}},
			holds:    "folder zip tar moodle",
			inMoodle: first,
		},
		"an archive from before the last edit": {
			uploads: uploads{{"counter.go@30", counter.text}, greet,
				{"a.zip@20", zipOf(upload{"counter.go@30", counter.text}, upload{"greet.go@25", second})}},
			holds:    "folder moodle",
			inMoodle: first,
		},
		"an archive of unknown age": {
			uploads: uploads{{"counter.go@30", counter.text}, greet, {"a.zip@450000", zipOf(upload{"greet.go@25", second})}},
			holds:   "folder zip tar moodle",
		},
		"an archive from between two edits": {
			uploads: uploads{{"counter.go@30", counter.text}, greet,
				{"a.zip@20", zipOf(upload{"counter.go@25", counter.text + "\nvar x int\n"}, upload{"greet.go@25", second})}},
			holds: "folder zip tar moodle",
		},
		"an archive of the same age": {
			uploads: uploads{counter, greet, {"a.zip", zipOf(upload{"greet.go@11", second})}},
			holds:   "folder zip tar moodle",
		},
		"a forgotten helper": {
			uploads: uploads{counter, greet, {"a.zip@2", zipOf(greet, upload{"util.go", "package toy\nvar x int"})}},
			holds:   "folder zip tar",
		},
		"the same files and a draft": {
			uploads: uploads{counter, greet, {"a.zip@2", zipOf(upload{"lab0-toy/greet.go", first}, upload{"old/greet.go", second})}},
			holds:   "folder zip tar moodle",
		},
		"newer stubs": {
			uploads:  uploads{counter, greet, {"starter.zip@2", zipOf(upload{"lab0-toy/greet.go@2", stub})}},
			inMoodle: first,
		},
		"stubs of the same age": {
			uploads:  uploads{counter, greet, {"starter.zip", zipOf(upload{"greet.go", stub})}},
			inMoodle: first,
		},
		"stubs beside a file with another name": {
			uploads: uploads{counter, {"mine.go", first}, {"starter.zip@2", zipOf(upload{"greet.go@2", stub})}},
		},
		"our solution": {
			uploads: uploads{counter, greet, {"course.zip@2", zipOf(
				upload{"lab0-toy/greet.go@2", stub}, upload{"reference/lab0-toy/greet.go@2", second})}},
			inMoodle: first,
		},
		"a newer .7z":  {uploads: uploads{counter, greet, {"a.7z@2", sevenZip}}, holds: "folder zip tar moodle"},
		"an older .7z": {uploads: uploads{counter, greet, {"a.7z@20", sevenZip}}, holds: "folder moodle"},
		"a .7z after a .zip": {
			uploads: uploads{{"a.zip", zipOf(upload{"counter.go@1", counter.text}, upload{"greet.go@1", first})}, {"b.7z@2", sevenZip}},
			holds:   "folder zip tar moodle",
		},
		"a disguised archive": {uploads: uploads{counter, {"a.pdf@20", sevenZip}}, holds: "folder zip tar commit moodle"},
		"a renamed file":      {uploads: uploads{counter, {"mine.txt@20", first}}, holds: "folder zip tar commit moodle"},
		"an ignored name":     {uploads: uploads{counter, {"_greet.go", first}}, holds: "folder zip tar commit moodle"},
		"a placeholder":       {uploads: uploads{counter, {".greet.go.icloud", "bplist"}}, holds: "folder zip tar commit moodle"},
		"a placeholder for another version": {
			uploads: uploads{counter, greet, {".greet (1).go.icloud", "bplist"}},
			holds:   "folder zip tar commit moodle",
		},
		"a renamed helper": {
			uploads:    uploads{counter, greet, {"util.go.txt", "package toy\nvar x int"}},
			holds:      "folder zip tar commit moodle",
			ifRejected: true,
		},
		"an editor's backup": {uploads: uploads{counter, greet, {"greet.go~", second}}},
		"no work in other files": {uploads: uploads{
			counter, {"greet.go.txt", stub}, {"cpu.out", gzipped(t, "samples")}, {"mem.prof", "\x1f\x8b?"},
			{"a.docx", "PK\x03\x04?"}, {"logs.zip", zipOf(upload{"log.txt", "ok"})}, {".a.pdf.icloud", "bplist"},
		}},
		"partial work in the whole course": {uploads: uploads{
			{"c/go.mod", "module distlabs"}, {"c/lab0-toy/counter.go", counter.text}, {"c/lab0-toy/greet.go", stub},
			{"c/out/x/a.7z", sevenZip}, {"c/out/x/greet.go.txt", first}, {"c/reference/lab0-toy/greet.go", first},
		}},
		"a newer attempt without the lab's folder": {
			uploads: uploads{{"v1/lab0-toy/counter.go", counter.text}, {"v1/lab0-toy/greet.go", first}, {"v2/greet.go@2", second}},
			holds:   "folder zip tar moodle",
		},
		"work beside the lab's folder": {
			uploads: uploads{{"lab0-toy/counter.go", counter.text}, {"lab0-toy/greet.go", stub}, {"greet.go@20", first}},
			holds:   "folder zip tar commit moodle",
		},
		"work in other folders of the course": {
			uploads: uploads{{"lab0-toy/counter.go", counter.text}, {"lab0-toy/greet.go", stub}, {"lab1-till/greet.go", first}},
			holds:   "folder zip tar commit moodle",
		},
		"a newer version in another folder": {
			uploads: uploads{counter, greet, {"fixed/greet.go@2", second}},
			holds:   "folder zip tar moodle",
		},
		"an older version in another folder": {uploads: uploads{counter, greet, {"old/greet.go@20", second}}, holds: "folder moodle"},
		"a copy, a stub and another program in other folders": {uploads: uploads{
			counter, greet, {"copy/greet.go@2", first}, {"starter/greet.go@2", stub}, {"try/main.go@2", "package main\nfunc main() {}"},
		}},
		"a backup in which the file had another name": {
			uploads:  uploads{counter, greet, {"backup.zip@20", zipOf(upload{"draft.go@20", second})}},
			holds:    "folder moodle",
			inMoodle: first,
		},
		"two folders of the same age": {
			uploads: uploads{{"a/lab0-toy/counter.go", counter.text}, {"a/lab0-toy/greet.go", first}, {"b/lab0-toy/greet.go", second}},
			holds:   "folder zip tar moodle",
		},
	} {
		dir := t.TempDir()
		writeUploads(t, filepath.Join(dir, "folder"), tc.uploads...)
		writeUploads(t, filepath.Join(dir, "moodle", "Ada_1_assignsubmission_file"), tc.uploads...)
		writeUploads(t, dir, upload{"a.zip", zipOf(tc.uploads...)}, upload{"a.tar", packUploads(t, true, tc.uploads...)})
		exported, _, err := intake.Discover([]string{filepath.Join(dir, "moodle")}, lab.Dirs())
		require.NoError(t, err, name)
		forms := map[string]intake.Source{
			"folder": intake.At(filepath.Join(dir, "folder")),
			"zip":    intake.At(filepath.Join(dir, "a.zip")),
			"tar":    intake.At(filepath.Join(dir, "a.tar")),
			"moodle": exported[0],
		}
		if !testing.Short() {
			w := intaketest.NewWork(t)
			writeUploads(t, w.Dir, tc.uploads...)
			w.Commit(1, nil)
			forms["commit"], forms["clone"] = intake.At(w.Bare()), intake.At(w.Dir)
		}
		for form, h := range forms {
			sub, _ := course.Read(h, lab)
			isHeld := strings.Contains(tc.holds, strings.Replace(form, "clone", "commit", 1))
			assert.Equal(t, isHeld, sub.UnreadWork.Why != "", "%s in a %s: %s", name, form, sub.UnreadWork.Why)
			assert.Equal(t, isHeld && tc.ifRejected, sub.UnreadWork.IfRejected, "%s in a %s", name, form)
			if form == "moodle" && tc.inMoodle != "" {
				assert.Equal(t, tc.inMoodle, string(sub.Files["greet.go"]), name)
			}
			assert.NotContains(t, sub.Files, "draft.go", "%s in a %s", name, form)
			if sub.Files["mine.go"] != nil {
				assert.NotContains(t, sub.Files, "greet.go", "%s in a %s", name, form)
			}
		}
	}
}

func TestAVersionOutsideTheLabsFolderInARepository(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	work := string(reference["greet.go"])
	w := intaketest.NewWork(t)
	requireHeld := func(isHeld bool) {
		t.Helper()
		for _, at := range []string{w.Dir, w.Bare()} {
			require.Equal(t, isHeld, course.Inspect(intake.At(at), lab).UnreadWork.Why != "", at)
		}
	}
	w.Commit(1, map[string]string{"lab0-toy/greet.go": work, "lab0-toy/counter.go": string(reference["counter.go"])})
	w.Commit(2, map[string]string{"greet.go": work + "\nvar x int\n"})
	requireHeld(true)
	w.Commit(3, map[string]string{"lab0-toy/counter.go": string(reference["counter.go"]) + "\nvar y int\n"})
	requireHeld(true)
	w.Commit(4, map[string]string{"lab0-toy/greet.go": work + "\nvar z int\n"})
	requireHeld(false)
}

// Times on disk don't show whether a folder or an archive with the same name is newer.
func TestAnArchiveWithTheNameOfAFolder(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	work := string(reference["greet.go"])
	for _, age := range []string{"@2", "@20"} {
		for added, isHeld := range map[string]bool{"": false, "\nvar x int\n": true} {
			w := intaketest.NewWork(t)
			writeUploads(t, w.Dir, upload{"greet.go", work}, upload{"counter.go", string(reference["counter.go"])})
			w.Commit(1, nil)
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(filepath.Join(dir, "ada"), os.DirFS(w.Dir)))
			writeUploads(t, dir, upload{"ada.zip" + age, packUploads(t, false, upload{"greet.go", work + added})})
			for _, form := range []string{"clone", "folder"} {
				found, _, err := intake.Discover([]string{dir}, lab.Dirs())
				require.NoError(t, err)
				require.Equal(t, isHeld, course.Inspect(found[0], lab).UnreadWork.Why != "", "%s beside a %s", age, form)
				require.NoError(t, os.RemoveAll(filepath.Join(dir, "ada", ".git")))
			}
		}
	}
}
