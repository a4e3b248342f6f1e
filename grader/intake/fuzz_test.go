package intake

import (
	"archive/zip"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
)

// Whatever a student or a group is called in Canvas, the export has their submission and their classmates'.
func FuzzCanvasNames(f *testing.F) {
	for _, name := range []string{"Team 1", "O'Neil_2, Zoë", "🚀", "❤️", "__init__", "ÉLAN", "ℝaft", "a‿b", "🅰 team", "_ 7 _"} {
		f.Add(name, false)
		f.Add(name, true)
	}
	numberInside := regexp.MustCompile(`_(\d+)_`)
	asInCanvas := func(r rune) rune {
		switch {
		case !unicode.In(r, unicode.L, unicode.M, unicode.Nd, unicode.Nl, unicode.Pc, unicode.Other_Alphabetic):
			return -1
		case r <= unicode.MaxASCII:
			return unicode.ToLower(r)
		}
		return r
	}
	f.Fuzz(func(t *testing.T, name string, isLate bool) {
		name = strings.Map(asInCanvas, numberInside.ReplaceAllString(name, "$1"))
		if isLate {
			name += "_LATE"
		}
		files := []string{name + "_501_900001_raft.go", "ben_502_900002_raft.go", "cy_503_900003_raft.go"}
		l := &listing{path: "export.zip", zipped: make(map[string]*zip.File), members: files}
		l.level()
		e, err := recognise(l)
		require.NoError(t, err)
		require.NotNil(t, e)
		var uploads []string
		for _, h := range e.found {
			require.NotEmpty(t, h.Student)
			require.Len(t, h.Uploads(), 1)
			uploads = append(uploads, h.Uploads()...)
		}
		require.ElementsMatch(t, files, uploads)
	})
}
