package intake

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

func readDesign(t *testing.T, files map[string]string) *Submission {
	dir := t.TempDir()
	intaketest.Write(t, dir, files)
	w := &Wanted{Lab: "lab5-kvraft", Part: "design5", File: "DESIGN.md", Taken: []string{"DESIGN-5T.md"}}
	w.Provided = map[string][]byte{"readme.md": []byte("# Lab 5\n\nPart 5A.\nPart 5B.\n")}
	sub, err := At(dir).For([]string{w.Lab}).ReadDocument(nil, w)
	require.NoError(t, err)
	return sub
}

func TestWhichFilesAreTheDocument(t *testing.T) {
	const code = "lab5-kvraft/server.go "
	for names, want := range map[string]string{
		"design.MD":                              "design.MD",
		"DESIGN.md notes.txt":                    "DESIGN.md",
		"Lab5/DESIGN.md Lab5/design.pdf":         "Lab5/DESIGN.md Lab5/design.pdf",
		"IMG_1.jpg":                              "IMG_1.jpg",
		"lab2-design.md":                         "",
		code + "lab5-kvraft/DESIGN.md DESIGN.md": "lab5-kvraft/DESIGN.md",
		code + "DESIGN.md README.md":             "DESIGN.md",
		code + "lab5-kvraft/docs/plan.docx lab5-kvraft/a.png":     "lab5-kvraft/docs/plan.docx",
		code + "lab2-election/DESIGN.md lab5-kvraft/design-5t.md": "",
		code + "handouts/design.md lab5-kvraft/kvapi/notes.txt":   "",
	} {
		files := make(map[string]string)
		for name := range strings.FieldsSeq(names) {
			files[name] = "my own words"
		}
		sub := readDesign(t, files)
		require.Equal(t, want, strings.Join(slices.Sorted(maps.Values(sub.Paths)), " "), names)
		require.Equal(t, want == "", sub.Document.IsMissing(), names)
	}
}

func TestAnEmptyFileOrOurTemplateIsNoDocument(t *testing.T) {
	files := map[string]string{"DESIGN.md": "\ufeff \r\n", "design.pdf": "", "README.md": "# Lab 5\r\n\r\nPart 5A.\r\n"}
	require.True(t, readDesign(t, files).Document.IsMissing())
	files["README.md"] += "One goroutine applies the log."
	require.False(t, readDesign(t, files).Document.IsMissing())
}

func TestALargeDocumentCountsButIsNotKept(t *testing.T) {
	d := readDesign(t, map[string]string{
		"DESIGN.md":  strings.Repeat("x", marks.MaxDocumentText+1),
		"design.pdf": strings.Repeat("x", marks.MaxDocumentBytes+1),
	}).Document
	require.Len(t, d.Files, 2)
	for _, f := range d.Files {
		require.Empty(t, f.Stored)
		require.Nil(t, f.Data)
	}
}
