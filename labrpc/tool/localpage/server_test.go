package localpage

import (
	"io/fs"
	"mime"
	"net/http"
	"net/http/httptest"
	"path"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stage"
)

// Browsers refuse a style or a script with another type. Other programs change the types of a computer.
func TestTypesDoNotDependOnTheComputer(t *testing.T) {
	for _, extension := range []string{".css", ".html", ".js", ".svg"} {
		require.NoError(t, mime.AddExtensionType(extension, "application/x-"+extension[1:]))
	}
	s := New("key")
	s.Page(fstest.MapFS{"page/index.html": {}, "page/main.js": {}, "page/own.css": {}, "page/icon.svg": {}})
	for address, want := range map[string]string{
		"/":                 "text/html; charset=utf-8",
		"/main.js":          "text/javascript; charset=utf-8",
		"/own.css":          "text/css; charset=utf-8",
		"/icon.svg":         "image/svg+xml",
		"/shared/style.css": "text/css; charset=utf-8",
	} {
		r := httptest.NewRequest(http.MethodGet, "http://127.0.0.1:80"+address, nil)
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		require.Equal(t, http.StatusOK, w.Code, address)
		require.Equal(t, want, w.Header().Get("Content-Type"), address)
	}
}

// Each file that pages share has one of these types.
func TestTypesOfAllFiles(t *testing.T) {
	for _, files := range []fs.FS{shared, stage.Files()} {
		require.NoError(t, fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				require.Contains(t, types, path.Ext(name), name)
			}
			return err
		}))
	}
}
