package trial

import (
	"archive/tar"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/handin/handintest"
)

// Work counts as unopened unless the grader has seen that there is none.
func TestUnopenedWork(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	stub, work, counter := string(stubs["greet.go"]), string(reference["greet.go"]), string(reference["counter.go"])
	zipped := func(name, text string) string {
		return handintest.Packed(t, "x.zip", handintest.Entry{Name: name, Text: text, Kind: tar.TypeReg})
	}
	archive := zipped("greet.go", work)
	flipped, encrypted := []byte(archive), []byte(archive)
	flipped[70] ^= 0xff
	encrypted[strings.Index(archive, "PK\x01\x02")+8] |= 1

	type files = map[string]string
	for name, tc := range map[string]struct {
		files files
		want  string // a part of the reason; "" if nothing is unopened
	}{
		"unsupported":      {files{"a.7z": "7z"}, "a.7z"},
		"a disk image":     {files{"a.dmg": "x"}, "a.dmg"},
		"encrypted":        {files{"a.zip": string(encrypted)}, "password"},
		"cut off":          {files{"a.zip": archive[:80]}, "a.zip"},
		"a wrong byte":     {files{"a.zip": string(flipped)}, "damaged"},
		"deeply nested":    {files{"a.zip": zipped("b.zip", zipped("c.zip", archive))}, "c.zip"},
		"too large":        {files{"greet.go": work + strings.Repeat("\n", 1<<20)}, "greet.go"},
		"two attempts":     {files{"v1/greet.go": work, "v2/mine.go": work}, "v1, v2"},
		"two versions":     {files{"a.zip": archive, "b.zip": zipped("greet.go", work+"//")}, "a.zip and b.zip"},
		"beside the stubs": {files{"greet.go": stub, "a.zip": archive}, "a.zip"},
		"beside one part":  {files{"counter.go": counter, "a.rar": "Rar"}, "a.rar"},

		"nothing":          {files{}, ""},
		"an empty file":    {files{"a.zip": ""}, ""},
		"a PDF":            {files{"a.zip": zipped("a.pdf", "%PDF")}, ""},
		"the wrong lab":    {files{"lab1-till/till.go": "package till"}, ""},
		"stubs twice":      {files{"v1/greet.go": stub, "v2/greet.go": stub}, ""},
		"stubs and a copy": {files{"greet.go": stub, "a.zip": zipped("greet.go", stub)}, ""},
		"beside all parts": {files{"counter.go": counter, "greet.go": work, "a.7z": "7z"}, ""},
	} {
		dir := t.TempDir()
		handintest.Write(t, dir, tc.files)
		got := course.Date(handin.At(dir), lab).Unopened
		require.Contains(t, got.Why, tc.want, name)
		require.Equal(t, tc.want == "", got == handin.Unopened{}, name)
	}
}
