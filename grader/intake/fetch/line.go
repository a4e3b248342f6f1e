package fetch

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// A lineParser splits the lines of a list. Local paths can contain any separator, so encoding/csv can't do this.
type lineParser struct {
	records map[string]Record // by the clone's name
}

const quotes = `"'“”‘’`

var (
	// literal matches the places where separators have no meaning: quoted cells, and a URL's user and password.
	literal = regexp.MustCompile(`://[^/]*@|\B"[^"]*"\B|\B'[^']*'\B|“[^”]*”`)
	quoted  = regexp.MustCompile(`^["'“‘]([^"]*)["'”’]$`)
	comment = regexp.MustCompile(`[\s\pZ,;]#`)

	// addressStart matches a URL, a host with a path, or a path with a folder.
	addressStart = regexp.MustCompile(`^[^\s\pZ,;"]*?(/|:\S|\.git$)`)

	// pathWithSpaces matches an ssh address or an absolute path that clearly goes on after a space.
	pathWithSpaces = regexp.MustCompile(`^(ssh://|file://|/|[^\s/:]+:/?[^\s/])\S*( \w[\w.-]*)+(\w/\pL[\w./-]*|\.git)$`)

	// heading matches a line that begins with a title for names or ends with a title for URLs, and Excel's "sep=;".
	heading = regexp.MustCompile(`(?i)^\W*(name|folder|student|login|user(name)?|id(entifier)?|sep=)($|[\s,;"'])|` +
		`(^|[\s,;"'_])((\w+-?)?urls?|repo(s|sitory|sitories)?|link|address|remote)\W*$`)

	// urlTitle matches a cell that has only words for URLs, such as "Git path". A remark such as "not on GitHub" has others.
	urlTitle = regexp.MustCompile(`(?i)(^|^\S+ |[,;\t])[ "']*(\w+_)?` +
		`((git(hub|lab)?|ssh|https?|clone|repo(sitory)?|path|ur[il]|link|address)[ _"'()-]*)+($|[,;\t])`)

	// protocols matches a choice such as "ssh/https", which would otherwise look like a path.
	protocols = regexp.MustCompile(`(?i)\b(ssh|https?) ?(/|or) ?(ssh|https?)\b`)
)

func isSeparator(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) }

func isPunctuation(r rune) bool { return isSeparator(r) || strings.ContainsRune(quotes, r) }

// isBlank reports whether a line has only empty cells or a comment.
func isBlank(line string) bool {
	line = strings.TrimFunc(line, isPunctuation)
	return line == "" || line[0] == '#'
}

func isHeading(line string) bool {
	line = protocols.ReplaceAllString(withoutComment(line), "$1")
	hasTitle := heading.MatchString(line) || urlTitle.MatchString(line)
	return hasTitle && !slices.ContainsFunc(strings.FieldsFunc(line, isPunctuation), addressStart.MatchString)
}

// parse returns a line's name and URL. The name is "" if the URL stands alone, and both are "" if the line has neither
// form.
func (p lineParser) parse(line string) (name, address string) {
	line = strings.TrimSpace(line)
	word := strings.Fields(line)[0]
	rest := strings.TrimSpace(line[len(word):])
	// A clone keeps its name, even if the name looks like a quoted cell or ends with a comma.
	_, isClone := p.records[word]
	if isClone || p.isKnown(rest) && word == strings.TrimFunc(word, isPunctuation) {
		if address := p.address(rest, unicode.IsSpace); address != "" {
			return word, address
		}
	}
	line = strings.TrimLeftFunc(line, isSeparator)
	if address := p.address(line, isSeparator); address != "" {
		return "", address
	}
	for _, separates := range []func(rune) bool{
		func(r rune) bool { return r == ',' },
		func(r rune) bool { return r == ';' },
		unicode.IsSpace,
	} {
		end := strings.IndexFunc(masked(line), separates)
		if end < 0 {
			continue
		}
		name = unquote(line[:end])
		address = p.address(strings.TrimLeftFunc(line[end:], isSeparator), separates)
		isOneWord := !strings.ContainsFunc(name, unicode.IsSpace) && name == strings.TrimFunc(name, isSeparator)
		if isOneWord && address != "" {
			return name, address
		}
	}
	return "", ""
}

// address returns the URL in the rest of a line, or "" if there is no URL or there are further columns.
func (p lineParser) address(rest string, separates func(rune) bool) string {
	if p.isKnown(rest) {
		return rest
	}
	for _, at := range slices.Backward(comment.FindAllStringIndex(rest, -1)) { // the path itself may contain " #"
		if path := strings.TrimSpace(rest[:at[0]]); p.isKnown(path) {
			return path
		}
	}
	cell := withoutComment(rest)
	address := unquote(cell)
	isOneCell := !strings.ContainsFunc(masked(cell), func(r rune) bool { return separates(r) || unicode.IsSpace(r) })
	if p.isKnown(address) || addressStart.MatchString(address) && (isOneCell || pathWithSpaces.MatchString(cell)) {
		return address
	}
	return ""
}

// isKnown reports whether a string is certainly a URL, because it was fetched before or exists on this machine.
func (p lineParser) isKnown(address string) bool {
	public := withoutPassword(address)
	for _, r := range p.records {
		if address != "" && r.last().URL == public {
			return true
		}
	}
	return isLocal(address)
}

// masked returns a string of the same length that has only the meaningful separators.
func masked(text string) string {
	return literal.ReplaceAllStringFunc(text, func(s string) string { return strings.Repeat("x", len(s)) })
}

// withoutComment removes a trailing comment and trailing empty cells.
func withoutComment(text string) string {
	if at := comment.FindStringIndex(masked(text)); at != nil {
		text = text[:at[0]]
	}
	return strings.TrimRightFunc(text, isSeparator)
}

func unquote(cell string) string {
	return strings.TrimSpace(quoted.ReplaceAllString(strings.TrimSpace(cell), "$1"))
}

// ownersIn returns the cells of a refused line that may say whose line it is. These are the cells before the URL, or
// after it if the URL comes first.
func ownersIn(line string) []string {
	line = withoutComment(line)
	words := strings.FieldsFunc(line, isPunctuation)
	if i := slices.IndexFunc(words, addressStart.MatchString); i == 0 {
		_, line, _ = strings.Cut(line, words[i])
	} else if i > 0 {
		line, _, _ = strings.Cut(line, words[i])
	}
	cells := append(strings.FieldsFunc(line, func(r rune) bool { return r != ' ' && isSeparator(r) }), line)
	for i, cell := range cells {
		cells[i] = strings.TrimFunc(cell, isPunctuation)
	}
	return cells
}
