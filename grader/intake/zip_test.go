package intake

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// A large .zip is read from disk, wherever it is.
func TestLargeZips(t *testing.T) {
	for _, name := range []string{"ada.zip", "ada/labs.zip", "Ada_81_assignsubmission_file/labs.zip", "ada_501_9001_labs.zip"} {
		class := t.TempDir()
		intaketest.Write(t, class, map[string]string{name: ""})
		f, err := os.Create(filepath.Join(class, name))
		require.NoError(t, err)
		_, err = f.WriteAt([]byte(intaketest.Packed(t, "x.zip", intaketest.File("lab0-toy/counter.go"))), maxArchive)
		require.NoError(t, err)
		require.NoError(t, f.Close())

		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		found, _, err := Discover([]string{class}, toy)
		require.NoError(t, err)
		tree, _, err := found[0].Read(nil)
		runtime.ReadMemStats(&after)
		require.NoError(t, err, name)
		require.Len(t, tree.Go, 1, name)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(maxArchive/2), name)
	}
}

func TestAHugeIndexIsRefused(t *testing.T) {
	hidden := intaketest.File("." + strings.Repeat("x", 60_000))
	var entries []intaketest.Entry
	for range maxZipIndex/len(hidden.Name) + 1 {
		entries = append(entries, hidden)
	}
	_, err := readTree(toy, intaketest.Zip(t, filepath.Join(t.TempDir(), "bomb.zip"), entries...))
	require.ErrorAs(t, err, new(refusal))
}

func TestAZipWithAZipInEachFolder(t *testing.T) {
	for second, isClass := range map[string]bool{"counter.go": true, "greet.go": false} {
		download := intaketest.Zip(t, filepath.Join(t.TempDir(), "download.zip"),
			intaketest.Entry{Name: "index.html"},
			intaketest.Entry{Name: "one/lab.zip", Text: intaketest.Packed(t, "x.zip", intaketest.File("counter.go"))},
			intaketest.Entry{Name: "two/work.zip", Text: intaketest.Packed(t, "x.zip", intaketest.File(second))})
		_, _, err := Discover([]string{download}, toy)
		require.Equal(t, isClass, err != nil, "%v", err)
	}
}

func TestALooseFileDoesNotTurnAClassIntoOneStudent(t *testing.T) {
	class, upload := t.TempDir(), intaketest.Packed(t, "x.zip", intaketest.File("counter.go"))
	intaketest.Write(t, class, map[string]string{"ada.zip": upload, "ben.zip": upload, "cleo.go": "package toy"})
	_, _, err := Discover([]string{class}, toy)
	require.ErrorContains(t, err, "both .go files and 2 archives")
}

// A decision about an upload must survive a new download, but not a resubmission.
func TestTheDigestOfAnUpload(t *testing.T) {
	for _, name := range []string{"Ada_81_assignsubmission_file/lab.7z", "ada_501_9001_lab.7z"} {
		digests := make(map[string]bool)
		for _, text := range []string{"one", "two"} {
			unpacked := t.TempDir()
			intaketest.Write(t, unpacked, map[string]string{name: text})
			zipped := intaketest.Zip(t, filepath.Join(t.TempDir(), "export.zip"), intaketest.Entry{Name: name, Text: text})
			for _, export := range []string{unpacked, zipped} {
				found, _, err := Discover([]string{export}, toy)
				require.NoError(t, err)
				digests[found[0].Checksum()] = true
			}
		}
		require.Len(t, digests, 2, name)
	}
}
