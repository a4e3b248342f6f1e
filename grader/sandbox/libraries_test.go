package sandbox

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestLibrariesIncludeTheLoader(t *testing.T) {
	for _, c := range []struct {
		layout      string
		files, want []string
	}{
		{
			layout: "Debian on amd64",
			files:  []string{"usr/lib/x86_64-linux-gnu/libc.so.6", "lib64/ld-linux-x86-64.so.2"},
			want:   []string{"/lib/x86_64-linux-gnu", "/lib64"},
		},
		{
			layout: "Debian on arm64",
			files: []string{
				"usr/lib/aarch64-linux-gnu/ld-linux-aarch64.so.1",
				"usr/lib/ld-linux-aarch64.so.1 -> aarch64-linux-gnu/ld-linux-aarch64.so.1",
				"usr/lib/ld-linux-armhf.so.3 -> uninstalled",
			},
			want: []string{"/lib/aarch64-linux-gnu", "/lib/ld-linux-aarch64.so.1"},
		},
		{
			layout: "the loader in /lib and the libraries in /lib64",
			files:  []string{"usr/lib/ld-linux-aarch64.so.1", "usr/lib64/libc.so.6", "lib64 -> usr/lib64"},
			want:   []string{"/lib", "/usr/lib", "/usr/lib64", "/lib64"},
		},
		{
			layout: "everything in /usr/lib",
			files:  []string{"usr/lib/ld-linux-x86-64.so.2", "usr/lib/libc.so.6", "lib64 -> usr/lib"},
			want:   []string{"/lib", "/usr/lib", "/lib64"},
		},
	} {
		root := make(fstest.MapFS)
		for _, file := range append(c.files, "lib -> usr/lib", "usr/lib/os-release") {
			name, target, isLink := strings.Cut(file, " -> ")
			root[name] = &fstest.MapFile{Data: []byte(target)}
			if isLink {
				root[name].Mode = fs.ModeSymlink
			}
		}
		require.Equal(t, c.want, librariesIn(root), c.layout)
	}
}
