package fetch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
)

// A Repository is a usable line of the list.
type Repository struct {
	Name string // of the clone's folder
	URL  string
}

// A List is a list of repositories. It has the usable lines even if others are wrong, so that one typo doesn't leave
// the whole class without a record.
type List struct {
	Repositories []Repository
	Mistakes     []error // they never quote a line, which could contain a password
	Warnings     []string

	file  string
	raw   []byte // the file as it was read
	lines []*line
}

type line struct {
	Repository // zero unless the line has one of the accepted forms

	number      int
	text        string // with its line ending
	isUnnamed   bool   // Name comes from the URL
	isRefused   bool
	isAmbiguous bool // another line has the same name and a different URL
}

var lineWithEnding = regexp.MustCompile(`[^\r\n]*(\r*\n|\r)|[^\r\n]+`)

// ReadList reads the class's list. It refuses a new list without any URL, because each of its lines would hold grades.
func (c Class) ReadList() (*List, error) {
	records := recordsIn(c.Folder)
	l, err := readList(c.List, records)
	if err != nil || l.Repositories != nil || l.Mistakes == nil {
		return l, err
	}
	known, _ := readSummaries(c.Folder, records) // Register repairs them
	isThis := func(s summary) bool { return disk.Same(s.file(c.Folder), c.List) }
	hasURL := func(one *line) bool { return one.Name != "" || clearURL.MatchString(one.text) }
	if !slices.ContainsFunc(known, isThis) && !slices.ContainsFunc(l.lines, hasURL) {
		return nil, fmt.Errorf("%s doesn't list any repositories; check that it is the right file. "+
			"Each line needs a URL, which may follow a folder name", c.List)
	}
	return l, nil
}

var clearURL = regexp.MustCompile(`://|@[\w.-]+:|\.git\b`)

func readList(file string, records map[string]Record) (*List, error) {
	raw, err := disk.ReadList(file)
	if err != nil {
		return nil, err
	}
	l := &List{file: file, raw: raw}
	if err := l.split(); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var chosen []*line
	for _, rivals := range groupBy(l.parse(lineParser{records}), (*line).folder) {
		if one := l.choose(rivals, records); one != nil {
			chosen = append(chosen, one)
			l.Repositories = append(l.Repositories, one.Repository)
		}
	}
	for _, same := range groupBy(chosen, func(one *line) string { return Location(one.URL) }) {
		if len(same) > 1 {
			names := enumerate(same, func(one *line) string { return format.Plain(one.Name) })
			l.Warnings = append(l.Warnings, fmt.Sprintf("%s: %s have the same URL, so their grades may be held. "+
				"If they work together, keep one line and put its folder name in the roster's hand_in column for each of them. "+
				"Otherwise, correct the URL", l.place(same...), names))
		}
	}
	var names []string
	for _, r := range l.Repositories {
		names = append(names, r.Name)
	}
	if doubt := disk.EncodingDoubt(raw, names, savedAs); doubt != "" {
		l.Warnings = append(l.Warnings, file+": "+doubt)
	}
	return l, nil
}

// savedAs is how people should save the list.
const savedAs = "plain text (UTF-8)"

// split sets l.lines.
func (l *List) split() error {
	whole, err := disk.DecodeText(l.raw, savedAs)
	if err != nil {
		return err
	}
	rows := 0
	for i, text := range lineWithEnding.FindAllString(whole, -1) {
		l.lines = append(l.lines, &line{number: i + 1, text: text})
		if !isBlank(text) {
			rows++
		}
	}
	if rows > disk.MaxRows {
		return disk.ErrTooManyRows
	}
	return nil
}

// folder ignores case, as macOS does.
func (l *line) folder() string { return strings.ToLower(l.Name) }

// parse returns the lines that have an accepted form, and refuses the others.
func (l *List) parse(p lineParser) (accepted []*line) {
	for _, one := range l.lines {
		if isBlank(one.text) {
			continue
		}
		name, address := p.parse(one.text)
		if name == "" && address != "" {
			name = folderFor(address)
			one.isUnnamed = true
		}
		isURL := strings.Contains(name, ":") && strings.Contains(name, "/")
		switch {
		case accepted == nil && isHeading(one.text) && !p.isKnown(address):
		case name == "", isURL, strings.ContainsFunc(name, unicode.IsControl):
			one.isRefused = true
			l.addMistake(`each line needs a URL, which may follow a folder name without spaces, `+
				`as in "ada git@example.org:course/ada.git". Remove any other columns`, one)
		case strings.ContainsAny(name, `/\`), strings.HasPrefix(name, "."), strings.HasPrefix(name, "__"):
			one.isRefused = true
			l.addMistake(fmt.Sprintf(`the folder name %s must not contain a slash or begin with "." or "__"`, format.Plain(name)), one)
		default:
			one.Repository = Repository{Name: name, URL: address}
			accepted = append(accepted, one)
		}
	}
	return accepted
}

// choose returns the line to fetch among those that share a folder, or nil. If their URLs differ, only a URL that was
// fetched before is safe, because the others may be another student's.
func (l *List) choose(rivals []*line, records map[string]Record) *line {
	var recorded *line
	newest := -1
	for _, one := range rivals {
		if i := records[one.Name].lastIndexOf(one.URL); i > newest {
			recorded, newest = one, i
		}
	}
	if len(groupBy(rivals, func(one *line) string { return withoutSuffix(withoutPassword(one.URL)) })) == 1 {
		return cmp.Or(recorded, rivals[0])
	}
	name := rivals[0].Name
	_, isClone := records[name]
	hasName := slices.ContainsFunc(rivals, func(one *line) bool { return !one.isUnnamed })
	for _, one := range rivals {
		one.isRefused = one != recorded
		one.isAmbiguous = hasName || isClone
	}
	problem := "%s has more than one URL. Delete the wrong line or change its folder name, then fetch again. " +
		"Until then, the grade is held"
	if slices.ContainsFunc(rivals, func(one *line) bool { return one.isUnnamed }) {
		problem = "these URLs would share the folder %q, so put a different folder name before each URL"
	}
	l.addMistake(fmt.Sprintf(problem, format.Plain(name)), rivals...)
	return recorded
}

// Refused returns the numbers of the lines that won't be fetched.
func (l *List) Refused() (numbers []int) {
	for _, one := range l.lines {
		if one.isRefused {
			numbers = append(numbers, one.number)
		}
	}
	return numbers
}

func (l *List) addMistake(problem string, lines ...*line) {
	l.Mistakes = append(l.Mistakes, fmt.Errorf("%s: %s", l.place(lines...), problem))
}

func (l *List) place(lines ...*line) Lines {
	place := Lines{List: l.file}
	for _, one := range lines {
		place.Numbers = append(place.Numbers, one.number)
	}
	return place
}

// Lines identifies some lines of a list.
type Lines struct {
	List    string
	Numbers []int
}

// String returns a phrase such as "repositories.txt, lines 2 and 5".
func (l Lines) String() string {
	if len(l.Numbers) == 1 {
		return fmt.Sprintf("%s, line %d", l.List, l.Numbers[0])
	}
	return fmt.Sprintf("%s, lines %s", l.List, enumerate(l.Numbers, strconv.Itoa))
}

// enumerate joins the first few items with commas and "and".
func enumerate[T any](items []T, describe func(T) string) string {
	var words []string
	for _, item := range items {
		words = append(words, describe(item))
	}
	return format.Series(format.FirstFew(words, 10, "%d more"), "and")
}

// groupBy groups lines by a key, in the order in which the keys first appear.
func groupBy(lines []*line, keyOf func(*line) string) (groups [][]*line) {
	index := make(map[string]int)
	for _, one := range lines {
		key := keyOf(one)
		if _, ok := index[key]; !ok {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], one)
	}
	return groups
}
