package intake

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The file in a container of Gradescope has the time of submission and due dates. The latest due
// date counts.
func TestDateByGradescope(t *testing.T) {
	at := func(s string) time.Time {
		if s == "" {
			return time.Time{}
		}
		at, err := time.Parse(time.RFC3339, s)
		require.NoError(t, err)
		return at
	}
	for name, tc := range map[string]struct {
		text          string
		handedIn, due string
		wrong         bool
	}{
		"for everybody": {
			text: `{"id": 1, "created_at": "2026-12-01T14:22:32.000000-07:00",
				"assignment": {"due_date": "2026-12-02T23:00:00.000000-07:00", "late_due_date": null},
				"users": [{"name": "A"}]}`,
			handedIn: "2026-12-01T14:22:32-07:00",
			due:      "2026-12-02T23:00:00-07:00",
			wrong:    false,
		},
		"an extension of one of two": {
			text: `{"created_at": "2026-12-01T14:22:32Z", "assignment": {"due_date": "2026-12-02T23:00:00Z"},
			"users": [{"name": "A"}, {"name": "B", "assignment": {"due_date": "2026-12-04T23:00:00Z"}}]}`,
			handedIn: "2026-12-01T14:22:32Z",
			due:      "2026-12-04T23:00:00Z",
			wrong:    false,
		},
		"no due date": {
			text:     `{"created_at": "2026-12-01T14:22:32Z", "assignment": {"due_date": null}}`,
			handedIn: "2026-12-01T14:22:32Z",
			wrong:    false,
		},
		"no time": {`{"assignment": {"due_date": "2026-12-02T23:00:00Z"}}`, "", "", true},
		"a due date in words": {
			text:  `{"created_at": "2026-12-01T14:22:32Z", "assignment": {"due_date": "tomorrow"}}`,
			wrong: true,
		},
		"no JSON": {`created_at: today`, "", "", true},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), GradescopeMetadata)
			require.NoError(t, os.WriteFile(file, []byte(tc.text), 0o644))
			var h Source
			err := h.DateByGradescope(file)
			require.Equal(t, tc.wrong, err != nil, "%v", err)
			if !tc.wrong {
				require.True(t, at(tc.handedIn).Equal(h.At), h.At)
				require.True(t, at(tc.due).Equal(h.Deadline), h.Deadline)
			}
		})
	}
}
