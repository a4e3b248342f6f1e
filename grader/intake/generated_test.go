package intake

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// What unpacks is accepted: archives, folders and repositories of any content give the files of the lab, and
// the same list of all others.
func TestWhatUnpacksIsAccepted(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	for seed := range uint64(8) {
		r := rand.New(rand.NewPCG(seed, 30))
		dir := filepath.Join(t.TempDir(), "ada")
		copies := 2
		if seed == 0 {
			copies = maxGoFiles + 1 // only the lab's files count
		}
		want, leftOut := writeAnything(t, r, dir, copies)
		at := map[string]string{"folder": dir, "tar": packTar(t, dir), "zip": packZip(t, dir)}
		unpack(t, at["tar"], "tar", "-xzf", at["tar"], "-C")
		unpack(t, at["zip"], "unzip", "-q", at["zip"], "-d")
		if seed%4 == 0 {
			w := intaketest.NewWork(t)
			require.NoError(t, os.Rename(filepath.Join(w.Dir, ".git"), filepath.Join(dir, ".git")))
			w.Dir = dir
			w.Commit(1, nil)
			at["clone"], at["bare repository"] = dir, w.Bare()
		}
		for kind, path := range at {
			message := fmt.Sprintf("%s, seed %d", kind, seed)
			tree, commit, err := At(path).For(toy).Read(nil)
			require.NoError(t, err, message)
			require.Equal(t, want, tree.Go, message)
			var names []string
			for _, l := range tree.LeftOut {
				names = append(names, l.Path)
				require.NotEmpty(t, l.Why)
			}
			require.ElementsMatch(t, leftOut, names, message)
			if commit != nil {
				require.Empty(t, commit.Uncommitted, message)
			}
		}
	}
}

// writeAnything writes a submission with the lab's folder in others, and all kinds of files around it. It
// returns the files of the lab and the paths of the others.
func writeAnything(t *testing.T, r *rand.Rand, dir string, copies int) (lab map[string][]byte, others []string) {
	t.Helper()
	top := ""
	for range r.IntN(3) {
		top += []string{
			"Lab 0 /", "ada./", "Übung (1)/", "con/", "12:30/", "-x/", "a\nb/", "lab0-toy-final/",
		}[r.IntN(8)]
	}
	shown := func(name string) string { return strings.ReplaceAll(name, "\n", "\uFFFD") }
	lab = make(map[string][]byte)
	all := []string{
		"counter.go", "greet.go", "aux.go", "my file.go", "Zähler.go", "(x).go",
		"what?.go", "counter_windows.go", "counter_test.go",
	}
	for i, name := range all {
		if i > 0 && r.IntN(2) == 0 {
			continue
		}
		text := fmt.Sprintf("package toy\n\nfunc f%d() {}\n", i)
		intaketest.Write(t, dir, map[string]string{top + "lab0-toy/" + name: text})
		lab[shown(top+"lab0-toy/"+name)] = []byte(text)
	}
	around := map[string]string{
		"README.md":               "notes",
		"at 12:30.png":            "\x89PNG",
		"broken.zip":              "PK\x03\x04",
		"main.go":                 "package main\n",
		"AUX.txt":                 "",
		"lab0-toy-old/counter.go": "package toy // old\n",
		"lab0-toy/old/counter.go": "package toy // older\n",
		"lab2-other/counter.go":   "package other\n",
		"big.go":                  strings.Repeat("/", maxFile+1), "lab0-toy/notes.txt": "n",
	}
	for i := range copies {
		around[fmt.Sprintf("copies/%d.go", i)] = "package toy\n"
	}
	for name, text := range around {
		if !strings.HasPrefix(name, "copies") && r.IntN(2) == 0 {
			continue
		}
		intaketest.Write(t, dir, map[string]string{top + name: text})
		others = append(others, shown(top+name))
	}
	for name, to := range map[string]string{
		"CLAUDE.md":          "AGENTS.md",
		"loop":               ".",
		"lab0-toy/link.go":   "counter.go",
		"lab0-toy/passwd.go": "/etc/passwd",
	} {
		if r.IntN(2) == 0 {
			if err := os.Symlink(to, filepath.Join(dir, top+name)); err != nil {
				t.Skipf("links cannot be created here: %v", err)
			}
			others = append(others, shown(top+name))
		}
	}
	intaketest.Write(t, dir, map[string]string{
		top + ".idea/x.go": "package x\n", top + "__MACOSX/._counter.go": "\x00",
	})
	return lab, others
}

// packTar packs a folder as tar does.
func packTar(t *testing.T, dir string) string {
	t.Helper()
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	w := tar.NewWriter(z)
	eachIn(t, dir, func(name, link string, info fs.FileInfo, text []byte) {
		h, err := tar.FileInfoHeader(info, link)
		require.NoError(t, err)
		h.Name = "./" + name
		require.NoError(t, w.WriteHeader(h))
		_, err = w.Write(text)
		require.NoError(t, err)
	})
	require.NoError(t, w.Close())
	require.NoError(t, z.Close())
	at := filepath.Join(t.TempDir(), "ada.tar.gz")
	require.NoError(t, os.WriteFile(at, b.Bytes(), 0o644))
	return at
}

// packZip packs a folder as zip -y does.
func packZip(t *testing.T, dir string) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	eachIn(t, dir, func(name, link string, info fs.FileInfo, text []byte) {
		h, err := zip.FileInfoHeader(info)
		require.NoError(t, err)
		h.Name = name
		h.Method = zip.Deflate
		if info.IsDir() {
			h.Name += "/"
		}
		f, err := w.CreateHeader(h)
		require.NoError(t, err)
		_, err = io.WriteString(f, link+string(text))
		require.NoError(t, err)
	})
	require.NoError(t, w.Close())
	at := filepath.Join(t.TempDir(), "ada.zip")
	require.NoError(t, os.WriteFile(at, b.Bytes(), 0o644))
	return at
}

func eachIn(t *testing.T, dir string, do func(name, link string, info fs.FileInfo, text []byte)) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		require.NoError(t, err)
		name, err := filepath.Rel(dir, path)
		if err != nil || name == "." {
			return err
		}
		info, err := e.Info()
		require.NoError(t, err)
		var link string
		var text []byte
		if info.Mode()&fs.ModeSymlink != 0 {
			link, err = os.Readlink(path)
		} else if info.Mode().IsRegular() {
			text, err = os.ReadFile(path)
		}
		do(filepath.ToSlash(name), link, info, text)
		return err
	}))
}

// unpack checks that a program can unpack an archive, if it is installed. The last argument is the folder.
func unpack(t *testing.T, at, program string, args ...string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		return
	}
	out, err := exec.Command(program, append(slices.Clone(args), t.TempDir())...).CombinedOutput()
	require.NoError(t, err, "%s: %s", at, out)
}
