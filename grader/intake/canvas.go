package intake

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"distlabs/grader/people"
	"distlabs/labrpc/source"
)

// A canvasName is a reading of the name that Canvas gives a file in an export:
//
//	lovelaceada_LATE_501_9001_raft.go   user or group, LATE or not, user id, file id, the student's name
//	_501_9001_raft.go                   a group whose name has only emoji or punctuation
//	LATE_anon_aB3xY_9001_raft.go        with anonymous grading
//	lovelaceada_501_text.html           a text entry; a link ends in _link.html
//
// The export contains only the last attempt, so all files of a user are one submission. Names
// of groups and files may contain underscores and numbers, so some names have several readings.
type canvasName struct {
	who  string // user or group
	late bool
	user string
	file int64  // 0 for a text entry or a link
	as   string // the name that the student gave the file
}

var (
	canvasEntry     = regexp.MustCompile(`^(text|link)\.html$`)
	canvasAnonymous = regexp.MustCompile(`^(LATE_)?anon_([0-9A-Za-z]{5})_(?:(\d+)_(.+)|((?:text|link)\.html))$`)
	// canvasAgain matches the number that Canvas adds if a file is submitted again.
	canvasAgain = regexp.MustCompile(`-\d+(\.[A-Za-z0-9.]+)$`)
)

// canvasReadings returns the readings of a name, those with the shortest user first.
func canvasReadings(name string) (all []canvasName) {
	words := strings.Split(name, "_")
	for i := 1; i+1 < len(words); i++ {
		r := canvasName{who: strings.Join(words[:i], "_")}
		if strings.ContainsFunc(r.who, isRemovedByCanvas) {
			break
		}
		rest := words[i:]
		if r.late = rest[0] == "LATE"; r.late {
			rest = rest[1:]
		}
		if len(rest) < 2 || !IsNumber(rest[0]) {
			continue
		}
		r.user = rest[0]
		r.as = strings.Join(rest[2:], "_")
		if file, err := strconv.ParseInt(rest[1], 10, 64); err == nil && IsNumber(rest[1]) && r.as != "" {
			r.file = file
		} else if r.as = rest[1]; len(rest) != 2 || !canvasEntry.MatchString(r.as) {
			continue
		}
		all = append(all, r)
	}
	return all
}

// isRemovedByCanvas reports whether a character can't be in a canvasName's who. Canvas keeps only word characters, and
// changes capitals to lower case. Outside ASCII, the result depends on its version, so nearly anything is accepted there.
func isRemovedByCanvas(c rune) bool {
	return unicode.IsSpace(c) || c <= unicode.MaxASCII && c != '_' && !unicode.IsLower(c) && !unicode.IsDigit(c)
}

// isFromCanvas reports whether a name that looks hidden belongs to a submission. A group may call itself "__init__".
func isFromCanvas(name string) bool { return canvasReadings(name) != nil }

func IsNumber(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

// readCanvasNames reads the names of an export. If a name has several readings, the file ids
// decide: within an assignment they have a similar size, and they are far larger than the
// number in a group's name. The first reading that fits counts.
func readCanvasNames(names []string) map[string]canvasName {
	read := make(map[string]canvasName)
	if most(names, canvasAnonymous.MatchString) {
		for _, name := range names {
			if m := canvasAnonymous.FindStringSubmatch(name); m != nil {
				file, _ := strconv.ParseInt(m[3], 10, 64)
				read[name] = canvasName{
					who:  m[2],
					late: m[1] != "",
					user: "anonymous " + m[2],
					file: file,
					as:   cmp.Or(m[4], m[5]),
				}
			}
		}
		return read
	}
	all := make(map[string][]canvasName)
	for _, name := range names {
		if readings := canvasReadings(name); len(readings) > 0 {
			all[name] = readings
		}
	}
	typical := typicalFile(all)
	for name, readings := range all {
		fits := func(r canvasName) bool {
			return r.file == 0 || typical > 0 && math.Abs(math.Log(float64(r.file)/typical)) < math.Log(8)
		}
		read[name] = readings[max(0, slices.IndexFunc(readings, fits))]
	}
	return read
}

// typicalFile returns a typical file id of an export, or 0. It takes it from the names with one
// reading. If there are none, the largest numbers are file ids.
func typicalFile(all map[string][]canvasName) float64 {
	var sure, largest []int64
	for _, readings := range all {
		file := int64(0)
		for _, r := range readings {
			file = max(file, r.file)
		}
		largest = append(largest, file)
		if len(readings) == 1 && file > 0 {
			sure = append(sure, file)
		}
	}
	if len(sure) == 0 {
		sure = largest
	}
	if len(sure) == 0 {
		return 0
	}
	slices.Sort(sure)
	return float64(sure[len(sure)/2])
}

// canvasExport recognises a folder of files with such names. It may also contain students'
// archives that were unpacked there.
func canvasExport(l *listing) (*export, error) {
	names := slices.Concat(l.files, l.dirs)
	read := readCanvasNames(names)
	if !most(names, func(name string) bool { return read[name].user != "" }) {
		return nil, nil
	}
	e := &export{form: "an export of Canvas"}
	files := make(map[string][]string) // by user
	for _, name := range names {
		isItsArchive := func(file string) bool { return stem(file) == name }
		r, ok := read[name]
		switch {
		case !ok:
			e.addStray(l, name, "the name is not in Canvas's format")
		case slices.Contains(l.dirs, name) && slices.ContainsFunc(l.archives(), isItsArchive):
			e.leftOut = append(e.leftOut, l.where(name)+": the archive with the same name is graded instead")
		default:
			files[r.user] = append(files[r.user], name)
		}
	}
	for _, user := range slices.Sorted(maps.Keys(files)) {
		e.canvasUser(l, files[user], read)
	}
	return e, nil
}

func (e *export) canvasUser(l *listing, names []string, read map[string]canvasName) {
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(read[a].file, read[b].file), strings.Compare(a, b))
	})
	// raft-1.go is a newer raft.go. But if there is a raft-2.go and no raft.go, the student chose
	// these names. Archives may be parts of one submission, so they are always kept.
	called := func(name string) string {
		if as := read[name].as; strings.HasSuffix(as, ".go") {
			return canvasAgain.ReplaceAllString(as, "$1")
		}
		return read[name].as
	}
	versions := make(map[string][]string) // by the name without such a number
	for _, name := range names {
		versions[called(name)] = append(versions[called(name)], name)
	}
	r := read[names[0]]
	h := l.member()
	for _, name := range names {
		as := called(name)
		same := l.inSameLab(name, versions[as])
		unnumbered := func(v string) bool { return !canvasAgain.MatchString(read[v].as) }
		if len(same) > 1 && !slices.ContainsFunc(same, unnumbered) {
			as = read[name].as
		} else if newest := same[len(same)-1]; newest != name {
			e.leftOut = append(e.leftOut, l.where(name)+": "+newest+" is newer")
			continue
		}
		m := Member{Name: l.top + name, As: as, Upload: true}
		if slices.Contains(l.dirs, name) {
			m = Member{Name: l.top + name + "/", Upload: true}
		}
		h.Inside = append(h.Inside, m)
		h.Marked = h.Marked || read[name].late
	}
	h.ID = "canvas " + r.user
	h.Student = r.who
	if !strings.ContainsFunc(r.who, func(c rune) bool { return unicode.In(c, unicode.L, unicode.N) }) {
		h.Student = h.standInName()
	}
	h.Keys = compact(r.user, r.who)
	h.People = []people.Person{{Name: h.Student}}
	if IsNumber(r.user) {
		h.Canvas, h.People[0].Canvas = r.user, r.user
	}
	h.order = read[names[len(names)-1]].file
	e.found = append(e.found, h)
}

// inSameLab returns those of some files with equal names that could be versions of the named one. Labs 4 and 5 both have
// a members.go, so only the package lines can tell.
func (l *listing) inSameLab(name string, files []string) []string {
	if len(files) == 1 || slices.ContainsFunc(files, l.isInCloud) {
		return []string{name}
	}
	packageIn := func(file string) string {
		text, _ := readAll(l.file(file).open, maxFile) // grading reports an unreadable file
		return source.PackageName(text)
	}
	own := packageIn(name)
	for lab, other := range otherPackage {
		if packageOf(lab) == own {
			return slices.DeleteFunc(slices.Clone(files), func(file string) bool { return packageIn(file) == other })
		}
	}
	return files
}

// stem returns the name of an archive without its ending, and any other name as it is.
func stem(name string) string { return name[:len(name)-len(archiveKind(name))] }
