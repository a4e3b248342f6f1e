package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
	labcourse "distlabs/labrpc/course"
)

// ourCourseOnce opens the real course, which reads all its files.
var ourCourseOnce = sync.OnceValues(func() (*trial.Course, error) { return findCourse(".") })

// theCourse returns the real course. A test may change its fields.
func theCourse(t *testing.T) *trial.Course {
	t.Helper()
	c, err := ourCourseOnce()
	require.NoError(t, err)
	return &trial.Course{Root: c.Root, Labs: c.Labs, Main: c.Main, Harness: c.Harness}
}

var testFunction = regexp.MustCompile(`(?m)^func (Test\w+)\(t \*testing\.T\)`)

// randomOrder matches the beginning of a loop that starts a subtest for each element of a map.
var randomOrder = regexp.MustCompile(`range map\[[^{]*\{`)

// testsIn returns the names of the tests in some files.
func testsIn(t *testing.T, files []string) (names []string) {
	t.Helper()
	for _, file := range files {
		for _, m := range testFunction.FindAllStringSubmatch(trialtest.ReadText(t, file), -1) {
			names = append(names, m[1])
		}
	}
	return names
}

// The table of labs and the hidden suites, which include the public tests, have the same tests. The
// name of each test ends in its part.
func TestTheTableIsTheSuite(t *testing.T) {
	course := theCourse(t)
	tests, err := filepath.Glob("hidden/*/*_test.go")
	require.NoError(t, err)
	own, err := readSettings(course) // an instructor's own tests have no row
	if err != nil {
		t.Skip("make check reports the mistake:", err)
	}
	var inTable, onDisk []string
	for _, test := range tests {
		onDisk = append(onDisk, filepath.Base(filepath.Dir(test)))
	}
	onDisk = slices.Compact(onDisk)
	for i := range course.Labs {
		lab := &course.Labs[i]
		inTable = append(inTable, lab.Dir)
		hidden, err := filepath.Glob(filepath.Join(course.Path(lab.Hidden()), "*_test.go"))
		require.NoError(t, err)
		public, err := course.PublicTests(lab)
		require.NoError(t, err)
		have := testsIn(t, append(hidden, public...))
		for _, file := range append(hidden, public...) {
			require.NotRegexp(t, randomOrder, trialtest.ReadText(t, file),
				"%s: a schedule repeats the first run of a test, so subtests need a fixed order: use a slice", file)
		}
		var want []string
		for _, part := range lab.Parts {
			require.Positive(t, len(part.Tests), "part %s", part.Name)
			for _, test := range part.Tests {
				want = append(want, test.Name)
				require.True(t, strings.HasSuffix(test.Name, part.Name), "%s is in part %s", test.Name, part.Name)
				require.Positive(t, test.Points, test.Name)
				disclosures := []marks.Disclosure{marks.TellRule, marks.TellAll, marks.TellLater}
				require.Contains(t, disclosures, lab.Told(test), test.Name)
			}
		}
		isInstructors := func(name string) bool { return own.Lab(lab.Dir).Names(name) && !slices.Contains(want, name) }
		have = slices.DeleteFunc(have, isInstructors)
		slices.Sort(want)
		slices.Sort(have)
		require.Equal(t, have, want, "the table of %s", lab.Dir)
		students := labcourse.Find(lab.Dir)
		require.Equal(t, lab.On, students.On, "package labrpc/course must have the labs that %s builds on", lab.Dir)
		require.Equal(t, lab.Imports, students.Imports,
			"package labrpc/course must have what the table allows %s to import", lab.Dir)
	}
	require.ElementsMatch(t, onDisk, inTable, "each hidden suite has a row in the table")
	folders, err := labcourse.Labs(course.Root)
	require.NoError(t, err)
	require.Equal(t, folders, inTable, "the folders of the labs, which are the students' list of labs")
}

// An update must not change the maximum of a course that states no points. To add a test to a part, give the part these
// points in its field Worth.
func TestPointsOfThePartsStay(t *testing.T) {
	released := map[string]int{
		"1A": 30, "1B": 20, "1C": 20, "1D": 30,
		"2A": 25, "2B": 30, "2C": 20, "2D": 25,
		"3A": 25, "3B": 23, "3C": 22, "3D": 26, "3E": 9, "3K": 13,
		"4A": 25, "4B": 38, "4C": 21, "4D": 19, "4E": 25, "4P": 16,
		"5A": 48, "5B": 14, "5C": 15, "5D": 14, "5E": 19,
	}
	for _, lab := range labs {
		for _, part := range lab.Parts {
			if want, ok := released[part.Name]; ok {
				require.Equal(t, want, part.Points(), "part %s: write Worth: %d into its row", part.Name, want)
			}
		}
	}
}

// The comment of a test that counts messages names them, because the report shows the comment with the failure.
func TestCommentsNameWhatIsCounted(t *testing.T) {
	counts := regexp.MustCompile(`\.(ExpectThreeMessagesAnEntry|ExpectFloodCost|ExpectFewConnects|ExpectFewMessages)\(`)
	names := regexp.MustCompile(`messages?|Connects`)
	course := theCourse(t)
	found := 0
	for i := range course.Labs {
		tests, err := course.Tests(&course.Labs[i])
		require.NoError(t, err)
		for name, test := range tests {
			if counts.MatchString(test.Text) {
				found++
				require.Regexp(t, names, test.About, name)
			}
		}
	}
	require.Positive(t, found)
}

// All submissions of the sample classes can be made from the references.
func TestSampleClassesCanBeMade(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		dir := t.TempDir()
		n, err := recipe.WriteClass(course, lab, dir, 0)
		require.NoError(t, err)
		found, leftOut, err := handin.Discover([]string{dir}, lab.Dirs())
		require.NoError(t, err)
		require.Len(t, found, n)
		require.Empty(t, leftOut)
	}
	_, err := recipe.WriteClass(course, &marks.Lab{Dir: "lab9-none"}, t.TempDir(), 0)
	require.ErrorContains(t, err, "lab9-none")
}

// Each sample class belongs to a lab.
func TestNoOrphanClasses(t *testing.T) {
	classes, err := filepath.Glob("samples/class/*")
	require.NoError(t, err)
	for _, class := range classes {
		_, err := marks.FindLab(labs, filepath.Base(class))
		require.NoError(t, err)
	}
}

func TestUnknownNamesSayWhatThereIs(t *testing.T) {
	table := trialtest.Toy(t).Labs
	_, err := marks.FindLab(table, "lab9")
	require.EqualError(t, err, `"lab9" is not a lab; there are: lab0-toy, lab1-till`)
	_, err = table[0].Test("TestX")
	require.ErrorContains(t, err, "there are: TestCountsUp0A, TestCountsForTwo0A, TestGreets0B")
	_, err = findCourse(t.TempDir())
	require.ErrorContains(t, err, labcourse.Variable)
}

// The manual has the hours of each part, and the README those of each lab without its bonus parts.
func TestInstructorsKnowTheHours(t *testing.T) {
	page := trialtest.ReadText(t, "docs/course.md")
	front := trialtest.ReadText(t, "../README.md")
	hours := func(text, row string) (n int) { // 0 if there is no such row
		if m := regexp.MustCompile(`(?m)^\| ` + row + ` \| (\d+) \|`).FindStringSubmatch(text); m != nil {
			n, _ = strconv.Atoi(m[1])
		}
		return n
	}
	total := 0
	for i, lab := range labs {
		sum := 0
		for _, part := range lab.Parts {
			title := part.Name + " " + part.Title
			if part.Bonus {
				title += " (bonus)"
			}
			n := hours(page, regexp.QuoteMeta(title))
			if n == 0 {
				t.Errorf("docs/course.md has no hours for %q", title)
			}
			if !part.Bonus {
				sum += n
			}
		}
		if n := hours(front, fmt.Sprintf(`%d, [^|]+ \| [^|]+`, i+1)); n != sum {
			t.Errorf("README.md has %d hours for %s; the required parts in docs/course.md have %d", n, lab.Dir, sum)
		}
		total += sum
	}
	if n := hours(front, `together \|`); n != total {
		t.Errorf("README.md has %d hours for all labs; the required parts in docs/course.md have %d", n, total)
	}
}

// The manual has the points of each lab, and the names of the bonus parts.
func TestInstructorsKnowThePointsOfEachLab(t *testing.T) {
	page := trialtest.ReadText(t, "docs/points.md")
	var bonusParts []string
	for i, lab := range labs {
		bonus := -lab.Points()
		for _, part := range lab.Parts {
			bonus += part.Points()
			if part.Bonus {
				bonusParts = append(bonusParts, part.Name)
			}
		}
		cell := fmt.Sprintf(" %d ", bonus)
		if bonus == 0 {
			cell = " "
		}
		row := regexp.MustCompile(fmt.Sprintf(`(?m)^\| %d, [^|]+\| %d \|%s\|`, i+1, lab.Points(), cell))
		if !row.MatchString(page) {
			t.Errorf("docs/points.md must have %d points and %d bonus points for %s", lab.Points(), bonus, lab.Dir)
		}
	}
	requiredParts := regexp.MustCompile(`(?m)^\| required parts \| (all except [^|]+) \|`)
	row := requiredParts.FindStringSubmatch(trialtest.ReadText(t, "docs/course.md"))
	require.NotNil(t, row, "docs/course.md has no row with the required parts")
	named := regexp.MustCompile(`\b\d[A-Z]\b`).FindAllString(row[1], -1)
	require.Equal(t, bonusParts, named, "the bonus parts in labs.go and in docs/course.md")
}

var (
	graderCommand = regexp.MustCompile("(?:go run \\./grader|`grader) ([a-z]+)([^`\n]*)")
	flagOf        = regexp.MustCompile(` -([a-z][a-z-]*)`)
	makeCommand   = regexp.MustCompile("(?m)(?:^|`)make ([a-z-]+)")
)

// All commands on the staff's pages exist, with their flags.
func TestPagesNameCommandsThatThereAre(t *testing.T) {
	course := theCourse(t)
	parser := newParser(new(commands))
	flags := make(map[string][]string)
	for _, command := range parser.Model.Children {
		flags[command.Name] = nil
		for _, flag := range command.Flags {
			flags[command.Name] = append(flags[command.Name], flag.Name, string(flag.Short))
		}
	}
	var targets strings.Builder
	for _, file := range []string{"Makefile", "grader/staff.mk"} {
		text, err := os.ReadFile(course.Path(file))
		require.NoError(t, err)
		targets.Write(text)
	}
	for _, page := range staffPages(t) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		shown := graderCommand.FindAllStringSubmatch(string(text), -1)
		for _, m := range shown {
			require.Contains(t, flags, m[1], "%s: %s", page, m[0])
			for _, flag := range flagOf.FindAllStringSubmatch(m[2], -1) {
				require.Contains(t, flags[m[1]], flag[1], "%s: %s", page, m[0])
			}
		}
		for _, m := range makeCommand.FindAllStringSubmatch(string(text), -1) {
			require.Regexp(t, `(?m)^([a-z-]+ )*`+m[1]+`( [a-z-]+)*:`, targets.String(), "%s: make %s", page, m[1])
		}
	}
}

// The handouts promise what the table of labs has.
func TestHandoutsKeepTheirPromises(t *testing.T) {
	course := theCourse(t)
	for _, lab := range course.Labs {
		for _, parts := range [][]string{nil, {lab.Parts[0].Name}} { // graded with -parts
			some, err := lab.Only(parts)
			require.NoError(t, err)
			broken, err := labcheck.BrokenPromises(course, some)
			require.NoError(t, err)
			for _, sentence := range broken {
				t.Error(sentence)
			}
		}
	}
}

// A student can earn all points of a lab without its bonus parts.
func TestNoPartBuildsOnABonusPart(t *testing.T) {
	bonus := make(map[string]bool)
	for _, lab := range labs {
		for _, part := range lab.Parts {
			bonus[part.Name] = part.Bonus
		}
	}
	for _, lab := range labs {
		for _, part := range lab.Parts {
			for _, other := range slices.Concat(part.Needs, part.On) {
				require.False(t, bonus[other] && !part.Bonus, "%s builds on %s", part.Name, other)
			}
		}
	}
}

// Each test has a run under the race detector on two processors. A test with the mark RealTime has three, and the last
// one is in real time.
func TestMixOfTheTable(t *testing.T) {
	plan := marks.Plan{Runs: 20}
	for i := range labs {
		lab := &labs[i]
		for test := range lab.Tests() {
			runs, races := plan.RunsOf(test), 0
			for run := range runs {
				shot := plan.Shot(lab, test, run)
				if shot.Race {
					races++
				}
				require.Equal(t, shot.Race, shot.Processors == 2, test.Name)
				require.Equal(t, test.RealTime && run == runs-1, shot.RealTime, test.Name)
			}
			want := 1
			if test.RealTime {
				want = 3
			}
			require.Equal(t, want, races, test.Name)
		}
	}
}

// The comment of each test says what a program must do there. It stands on the students' pages, and ends most
// discussions.
func TestEachTestSaysWhatItDemands(t *testing.T) {
	course := theCourse(t)
	for i := range course.Labs {
		tests, err := course.Tests(&course.Labs[i])
		require.NoError(t, err)
		for test := range course.Labs[i].Tests() {
			require.Regexp(t, `^[A-Z0-9][^\n]{20,}[.)]$`, tests[test.Name].About, test.Name)
		}
	}
}
