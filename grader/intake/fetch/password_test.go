//go:build unix

package fetch

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

func TestPasswordsCanContainAnything(t *testing.T) {
	for _, c := range " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~é" {
		password := "sesame" + string(c) + "swordfish"
		address := "https://ta:" + password + "@example.org/ada"
		assert.Equal(t, "https://example.org/ada", withoutPassword(address))
		assert.Equal(t, "'https://example.org/ada/' not found", hidePassword("'"+address+"/' not found", address))
		assert.NotRegexp(t, "sesame|swordfish", hidePassword("remote: "+password+" has expired", address))
	}
	assert.Equal(t, "unknown host ***@example.org", hidePassword("unknown host fish@example.org", "https://sword@fish@example.org/a"))
	for _, address := range []string{"git@example.org:ada", "file:///home/ada@uni/lab", "https://example.org:8443/ada@uni/lab"} {
		assert.Equal(t, address, withoutPassword(address))
	}
}

func TestOnlyTheOwnerCanReadAClonesPassword(t *testing.T) {
	runnertest.Slow(t)
	const password = "sesame^|{,;"
	f := newFixture(t)
	f.server.Git("update-server-info")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, got, _ := r.BasicAuth(); got != password {
			w.Header().Set("WWW-Authenticate", "Basic")
			http.Error(w, got+" has expired", http.StatusUnauthorized)
			return
		}
		http.FileServer(http.Dir(f.server.Dir)).ServeHTTP(w, r)
	}))
	defer server.Close()
	t.Setenv("no_proxy", "*")
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull) // a credential helper would store the password
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	requirePrivate := func() {
		t.Helper()
		require.NoError(t, filepath.Walk(f.class.Folder, func(path string, info fs.FileInfo, err error) error {
			if text, _ := os.ReadFile(path); strings.Contains(string(text), "sesame") {
				require.Equal(t, "config", info.Name())
				require.Zero(t, info.Mode()&0o077, path)
			}
			return err
		}))
	}
	f.ada.URL = strings.Replace(server.URL, "//", "//ta:"+password+"@", 1) + "/.git"
	f.fetch()
	requirePrivate()

	// An older grader left the password readable.
	require.NoError(t, os.Chmod(filepath.Join(f.gitDir(), "config"), 0o644))
	record := recordOf(t, f.dir)
	record.Fetches[0].URL = f.ada.URL
	require.NoError(t, record.Write(f.dir))
	f.fetch()
	requirePrivate()
	require.Len(t, recordOf(t, f.dir).Fetches, 1)
	origin, err := f.git(t.Context(), "remote", "get-url", "origin")
	require.NoError(t, err)
	require.Equal(t, f.ada.URL, origin)

	f.ada.URL = strings.Replace(f.ada.URL, "^", "", 1) + "/tree/main"
	err = f.try().Err
	require.ErrorContains(t, err, "*** has expired")
	require.ErrorContains(t, err, "try "+server.URL+"/.git)")
	require.NotContains(t, err.Error(), "sesame")
}
