package settings

import (
	"io/fs"
	"os"
	"strings"

	"github.com/hbollon/go-edlib"
)

// nearest returns the name that differs least from a wrong one, or "" if there are no names.
func nearest(wrong string, names []string) string {
	best := ""
	least := 0
	for _, name := range names {
		a, b := strings.ToLower(wrong), strings.ToLower(name)
		d := edlib.LevenshteinDistance(a, b)
		if min(len(a), len(b)) > 2 && (strings.Contains(a, b) || strings.Contains(b, a)) {
			d = min(d, 1) // lab4 for lab4-raft, timezone for zone
		}
		if best == "" || d < least {
			best, least = name, d
		}
	}
	return best
}

// zoneNames returns some names of time zones, and all that this computer lists.
func zoneNames() []string {
	names := []string{"UTC", "America/New_York", "America/Chicago", "America/Los_Angeles", "Europe/Berlin",
		"Europe/London", "Asia/Kolkata", "Asia/Shanghai", "Asia/Tokyo", "Australia/Sydney"}
	listed, _ := fs.Glob(os.DirFS("/usr/share/zoneinfo"), "[A-Z]*/*") // the pattern is valid
	return append(names, listed...)
}
