package runner

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
)

// No arrangement of files and archives in Ada's upload affects her classmates, and reading it twice gives the same
// result. See [scriptedFiles] for the format of the seeds.
func FuzzUpload(f *testing.F) {
	forms := []string{"ada", "ada.zip", "ada.tar", "moodle.zip", "canvas.zip"}
	for i, script := range []string{
		"lab0-toy/greet.go|s|\nlab0-toy/greet (1).go|w|1\ngo.mod|m|\nout/a.zip|{|\ngreet.go|v|\n}\nlabrpc/simtest/version.txt|0|",
		"a.zip|{|\ngreet.go|w|\ntill.go|t|\n}\nb.tar|{|1\nx/greet.go|v|11\ny/greet.go|=x/greet.go|\nc.zip|{|\ngreet.go|s|",
		"Version 1/greet.go|w|\nVersion 2/a.zip|{|1\ngreet.go|v|\n}\n.greet.go.icloud|x|\ngreet.go.txt|v|\ngreet.go.rtf|package toy|",
		"greet.go|w|\nsign.go|t|\nold.tar|{|1\nlab1-till/a.go|t|\nlab0-toy/greet.go|v|\nb.7z|x|\nproject/greet.go|w|",
	} {
		for form := range forms {
			f.Add(script, uint8(form), (i+form)%2 == 0)
		}
	}
	f.Fuzz(func(t *testing.T, script string, form uint8, isSecondLab bool) {
		course := toyCourse(t)
		lab := &course.Labs[0]
		if isSecondLab {
			lab = &course.Labs[1]
		}
		stubs, err := course.StubsOf(&course.Labs[0])
		require.NoError(t, err)
		lines := strings.Split(script, "\n")
		class := writeClass(t, forms[int(form)%len(forms)], scriptedFiles(&lines, string(stubs["greet.go"])))

		found, _, err := intake.Discover([]string{class}, lab.Dirs())
		require.NoError(t, err)
		classmates := 0
		for _, h := range found {
			first, firstErr := course.Read(h, lab)
			second, secondErr := course.Read(h, lab)
			require.Equal(t, firstErr == nil, secondErr == nil)
			require.Equal(t, first.Files, second.Files)
			require.Equal(t, first.UnreadWork, second.UnreadWork)
			if h.Student != "ada" {
				classmates++
				require.Equal(t, map[string][]byte{lab.Named(&course.Labs[0], "greet.go"): []byte(greeting)}, first.Files)
				require.Zero(t, first.UnreadWork)
			}
		}
		require.Equal(t, 2, classmates)
	})
}

const greeting = "package toy\n\nfunc Greet(name string) string { return name }\n"

type scriptedFile struct {
	name, text string
	at         time.Time
}

// scriptedFiles consumes lines of the form NAME|TEXT|AGE. The file's age in hours is the length of AGE. The text "{" begins
// an archive, which the line "}" ends. Some letters stand for Go code, and in a .tar, "=NAME" is a hard link.
func scriptedFiles(lines *[]string, stub string) (files []scriptedFile) {
	code := map[string]string{"s": stub, "w": greeting, "v": greeting + "var v int\n", "t": "package till\n\nvar t int\n"}
	for len(*lines) > 0 {
		name, rest, _ := strings.Cut((*lines)[0], "|")
		text, age, _ := strings.Cut(rest, "|")
		if *lines = (*lines)[1:]; name == "}" {
			break
		}
		if text == "{" {
			text = archiveOf(name, scriptedFiles(lines, stub))
		} else if code[text] != "" {
			text = code[text]
		}
		files = append(files, scriptedFile{name: name, text: text, at: time.Date(2026, 1, 1, -len(age), 0, 0, 0, time.UTC)})
	}
	return files
}

// archiveOf returns a .tar if the name has that ending, and otherwise a .zip. It skips the files that the format refuses.
func archiveOf(name string, files []scriptedFile) string {
	var packed bytes.Buffer
	if !strings.HasSuffix(name, ".tar") {
		w := zip.NewWriter(&packed)
		for _, f := range files {
			if to, err := w.CreateHeader(&zip.FileHeader{Name: f.name, Modified: f.at}); err == nil {
				to.Write([]byte(f.text))
			}
		}
		w.Close()
		return packed.String()
	}
	w := tar.NewWriter(&packed)
	for _, f := range files {
		header := &tar.Header{Name: f.name, ModTime: f.at, Size: int64(len(f.text))}
		if target, isLink := strings.CutPrefix(f.text, "="); isLink {
			header.Typeflag, header.Linkname, header.Size = tar.TypeLink, target, 0
		}
		if w.WriteHeader(header) == nil {
			w.Write([]byte(f.text))
		}
	}
	w.Close()
	return packed.String()
}

// writeClass writes Ada's files and the work of two classmates, and returns the path to grade. form is the name of Ada's
// folder or archive, or of an export.
func writeClass(t *testing.T, form string, adas []scriptedFile) string {
	dir := t.TempDir()
	var files []scriptedFile
	adasPrefix, others := "ada/", []string{"ben/greet.go", "cy/greet.go"}
	switch form {
	case "ada":
		require.NoError(t, os.Mkdir(filepath.Join(dir, form), 0o755))
	case "moodle.zip":
		adasPrefix = "ada_1_assignsubmission_file/"
		others = []string{"ben_2_assignsubmission_file/greet.go", "cy_3_assignsubmission_file/greet.go"}
	case "canvas.zip":
		adasPrefix = "ada_501_9001_"
		others = []string{"ben_502_9002_greet.go", "cy_503_9003_greet.go"}
	default:
		files = []scriptedFile{{name: form, text: archiveOf(form, adas)}}
		adas = nil
	}
	for _, f := range adas {
		if filepath.IsLocal(f.name) {
			f.name = adasPrefix + f.name
			files = append(files, f)
		}
	}
	for _, name := range others {
		files = append(files, scriptedFile{name: name, text: greeting})
	}
	class := dir
	if adasPrefix != "ada/" {
		files = []scriptedFile{{name: form, text: archiveOf(form, files)}}
		class = filepath.Join(dir, form)
	}
	for _, f := range files { // the disk refuses some of Ada's names
		at := filepath.Join(dir, f.name)
		if os.MkdirAll(filepath.Dir(at), 0o755) == nil && os.WriteFile(at, []byte(f.text), 0o644) == nil {
			require.NoError(t, os.Chtimes(at, f.at, f.at))
		}
	}
	return class
}
