package fetch

import (
	"cmp"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
)

var hostAndPort = regexp.MustCompile(`^([\pL\pN._-]*|\[.*\])(:\d+)?$`)

// withoutPassword removes the user and the password from a URL, because either of them can be a token. Git accepts
// characters in them that url.Parse rejects.
func withoutPassword(address string) string {
	scheme, rest, ok := strings.Cut(address, "://")
	if !ok {
		return address
	}
	authority, _, _ := strings.Cut(rest, "/")
	host := strings.LastIndex(authority, "@") + 1
	if !hostAndPort.MatchString(authority[host:]) { // the slash was a part of the password
		host = strings.LastIndex(rest, "@") + 1
	}
	if host == 0 {
		return address
	}
	address = scheme + "://" + rest[host:]
	if u, err := url.Parse(address); err == nil {
		return u.String()
	}
	return address
}

// loginIn returns the part of a URL that may hold a password or a token, or "". If the URL has several readings, it
// returns the longest.
func loginIn(address string) string {
	scheme, rest, _ := strings.Cut(address, "://")
	login := rest[:max(0, strings.LastIndex(rest, "@"))]
	if strings.HasPrefix(login, "/") || scheme == "ssh" && !strings.Contains(login, ":") {
		return ""
	}
	return login
}

// anyLogin also matches the logins that git takes from its configuration, such as a proxy's.
var anyLogin = regexp.MustCompile(`://[^/\s]*@`)

// hidePassword removes a URL's password or token from a message. If the password contains a delimiter, git takes its
// pieces for a host, a port or a path, and may print them separately.
func hidePassword(message, address string) string {
	login := loginIn(address)
	decoded, _ := url.PathUnescape(login)
	var pieces []string
	for _, form := range []string{login, decoded} {
		if form != "" {
			message = strings.ReplaceAll(message, form+"@", "")
			pieces = append(pieces, strings.FieldsFunc(form, func(r rune) bool { return strings.ContainsRune(":/@?# ", r) })...)
		}
	}
	slices.SortFunc(pieces, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, piece := range pieces {
		word := regexp.MustCompile(`(?i)(^|[^\pL\pN])` + regexp.QuoteMeta(string([]rune(piece))) + `($|[^\pL\pN])`)
		message = word.ReplaceAllString(message, "$1***$2")
	}
	return anyLogin.ReplaceAllString(message, "://")
}

// withoutSuffix removes the endings that don't change which repository a URL names.
func withoutSuffix(address string) string {
	return strings.TrimRight(strings.TrimSuffix(strings.TrimRight(address, "/"), ".git"), "/")
}

// folderFor returns the name that git clone would give a clone.
func folderFor(address string) string {
	path := withoutSuffix(address)
	if login := loginIn(path); strings.Contains(login, ":") { // the password may contain a slash
		path = strings.Replace(path, login+"@", "", 1)
	}
	if _, rest, ok := strings.Cut(path, "://"); ok && !strings.Contains(rest, "/") {
		path = withoutPassword(path)
	}
	return strings.TrimSuffix(path[strings.LastIndexAny(path, "/:")+1:], ".bundle")
}

var hostAndPath = regexp.MustCompile(`^(?:[\w+]+://)?(?:[^/@]*@)?([^/:]+)[:/]+(.*)`)

// Location returns the same string for the usual ways to write one repository's URL, such as with ssh and with https.
func Location(address string) string {
	address = withoutSuffix(strings.TrimPrefix(withoutPassword(address), "file://"))
	if abs, err := filepath.Abs(address); err == nil && !strings.Contains(address, ":") {
		return abs
	}
	return strings.ToLower(hostAndPath.ReplaceAllString(address, "$1/$2"))
}

// isLocal reports whether an address names a repository or a bundle on this machine.
func isLocal(address string) bool {
	path, isURL := strings.CutPrefix(address, "file://")
	if decoded, err := url.PathUnescape(path); isURL && err == nil {
		path = decoded
	}
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(path, "~/") {
		path = home + path[1:]
	}
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
		return true
	}
	return path != "" && (disk.Exists(path+"/.git") || disk.Exists(path+"/HEAD") || disk.Exists(path+".git"))
}

// branchPage matches the end of the address at which GitHub or GitLab shows a branch.
var branchPage = regexp.MustCompile(`(/-)?/tree/[^@]+$`)
