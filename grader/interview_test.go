package main

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/class"
	"distlabs/grader/disk"
	"distlabs/grader/interview"
	"distlabs/grader/marks"
	"distlabs/grader/trial/trialtest"
)

// A class gets its pages: questions for the reference and for the part of a program that compiles, and the reason why
// there are none for the stubs. Others are not selected.
func TestCostlyInterview(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	class := t.TempDir()
	out := filepath.Join(t.TempDir(), "interview")
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	pack := func(w io.Writer) error { return disk.WriteZip(w, reference, nil) }
	require.NoError(t, disk.Create(filepath.Join(class, "ada.zip"), pack))
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "ben"), stubs))
	reference["ring.go"] = append(reference["ring.go"], "\nvar _ int = true\n"...)
	reference["bully.go"] = append(reference["bully.go"], "\nvar _ int = true\n"...)
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "finn"), reference))
	roster := filepath.Join(t.TempDir(), "class.csv")
	require.NoError(t, os.WriteFile(roster, []byte("name,login\nAda Lovelace,ada\n"), 0o644))
	require.NoError(t, disk.ReplaceAll(filepath.Join(class, "grace"), reference))

	interviewWith := func(students string) error {
		return runGrader(t.Context(), course, "interview", "-unsafe", "-lab", lab.Dir, "-parts", "2A",
			"-students", students, "-roster", roster, "-o", out, class)
	}
	require.NoError(t, interviewWith("ada,ben,finn"))
	questions := trialtest.ReadText(t, filepath.Join(out, "students", "ada.html"))
	require.Contains(t, questions, "Ada Lovelace")
	require.Contains(t, questions, "<h2>1. 2A: mutual exclusion")
	answers := trialtest.ReadText(t, filepath.Join(out, "staff", "ada.html"))
	require.Contains(t, answers, "<b>Because:</b>")
	require.Contains(t, answers, "In this program: coordinator.go")
	require.Contains(t, trialtest.ReadText(t, filepath.Join(out, "staff", "ben.html")), "unchanged stubs")
	require.Contains(t, trialtest.ReadText(t, out, "staff", "finn.html"), "Only a part of the program compiles")
	students, err := os.ReadDir(filepath.Join(out, "students"))
	require.NoError(t, err)
	require.Len(t, students, 2, "ben has no questions")
	require.ErrorContains(t, interviewWith("alan"), "no submission of alan")
}

// The staff has a question for each part of each lab, and its test exists.
func TestTopicsOfAllParts(t *testing.T) {
	course := theCourse(t)
	for _, lab := range course.Labs {
		topics, err := interview.ReadTopics(course.Path("solutions/" + lab.Dir + "/interview.md"))
		require.NoError(t, err)
		for _, part := range lab.Parts {
			require.NotNil(t, topics[part.Name], part.Name)
			name := topics[part.Name].Test
			inPart := slices.ContainsFunc(part.Tests, func(test marks.Test) bool { return test.Name == name })
			require.True(t, inPart, name)
		}
		require.Len(t, topics, len(lab.Parts), lab.Dir)
	}
}

// A submission of lab 5 may lack the files of lab 4. Then the questions are about a program that runs on the reference,
// and so does its overlay.
func TestWithoutOtherLabs(t *testing.T) {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	files, err := course.Reference(lab.Alone())
	require.NoError(t, err)
	dir := filepath.Join(t.TempDir(), "ada")
	require.NoError(t, disk.ReplaceAll(dir, files))
	for _, alone := range []bool{false, true} {
		options := class.Options{Paths: []string{dir}, Jobs: 1, Alone: alone}
		c, err := class.Find(t.Context(), course, lab, options, sandboxOptions{Sandbox: "auto", Unsafe: true}.box)
		require.NoError(t, err)
		var said strings.Builder
		require.NoError(t, c.Preview.Summary(&said))
		require.Equal(t, alone, !strings.Contains(said.String(), "cannot be graded"))
	}
	out := t.TempDir()
	mustRunGrader(t, course, "overlay", "-lab", lab.Dir, "-o", out, dir)
	raft, err := filepath.Glob(filepath.Join(out, lab.Dir, "*", "election.go"))
	require.NoError(t, err)
	require.NotEmpty(t, raft)
}
