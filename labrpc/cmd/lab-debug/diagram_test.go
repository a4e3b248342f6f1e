package main

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDiagramIsPrivate(t *testing.T) {
	const page = "<p>the diagram"
	s := newDiagramServer("secret", []byte(page))
	for address, want := range map[string]int{
		"http://127.0.0.1:8000/?key=secret":           http.StatusOK,
		"http://localhost:9000/?key=secret":           http.StatusOK, // a forwarded port
		"http://127.0.0.1:8000/":                      http.StatusForbidden,
		"http://other.test:8000/?key=secret":          http.StatusForbidden,
		"http://127.0.0.1:8000/output.txt?key=secret": http.StatusNotFound,
	} {
		reply := httptest.NewRecorder()
		s.ServeHTTP(reply, httptest.NewRequest(http.MethodGet, address, nil))
		require.Equal(t, want, reply.Code, address)
		require.Equal(t, want == http.StatusOK, reply.Body.String() == page, address)
		if want == http.StatusOK {
			require.Contains(t, reply.Header().Get("Content-Security-Policy"), "frame-ancestors 'none'")
		}
	}
}
