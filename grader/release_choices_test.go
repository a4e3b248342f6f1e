package main

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/grading"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/report/handout"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/course"
)

// The ordinary test checks the first drawn choices, and the costly one checks the rest.
const ordinaryDraws, allDraws = 15, 150

// Every choice of labs, parts and bonus parts gives a release whose texts are true. The test tries each part alone,
// and drawn choices. It compiles nothing.
func TestEveryChoiceOfPartsGivesATrueRelease(t *testing.T) {
	runnertest.Slow(t)
	source := ourCourse(t)
	var files []string
	for _, lab := range source.Labs {
		for _, part := range lab.Parts {
			files = append(files, fmt.Sprintf("labs: {%s: {parts: [%s]}}", lab.Dir, part.Name))
		}
	}
	checkChoices(t, source, append(files, drawChoices(source.Labs, ordinaryDraws)...))
}

func TestCostlyManyChoicesOfParts(t *testing.T) {
	runnertest.Costly(t)
	source := ourCourse(t)
	checkChoices(t, source, drawChoices(source.Labs, allDraws)[ordinaryDraws:])
}

// checkChoices checks a release for each of the given texts of course.yaml.
func checkChoices(t *testing.T, source *release.Course, files []string) {
	maps.DeleteFunc(source.Tree, func(name string, _ []byte) bool { // the framework only costs time here
		top, _, _ := strings.Cut(name, "/")
		return top != "handouts" && top != "Makefile" && !course.IsLab(top)
	})
	graded := gradedRules(t, source)
	for i, file := range files {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Log(file)
			var err error
			source.Settings, err = settings.Parse([]byte(file), source.Labs, nil)
			require.NoError(t, err)
			made, err := source.Release(release.Options{})
			require.NoError(t, err)
			c := readChoice(made)
			c.checkLinks(t)
			c.checkRules(t, graded)
			c.checkPoints(t)
			if ci.IsEditorial() { // an instructor's text need not suit every choice
				c.checkMentions(t, source.Labs)
				c.checkCommands(t)
				c.checkLabReadmes(t)
				c.checkExtras(t)
			}
		})
	}
}

// drawChoices returns the first n texts of course.yaml from a fixed random sequence.
func drawChoices(table []marks.Lab, n int) (files []string) {
	r := rand.New(rand.NewPCG(85, 1))
	for range n {
		files = append(files, drawSettings(r, table))
	}
	return files
}

// drawSettings returns a course.yaml with some labs and parts, other points, bonus parts, and dropped tests.
func drawSettings(r *rand.Rand, table []marks.Lab) string {
	var labs []string
	for labs == nil {
		for _, lab := range table {
			var parts, dropped []string
			for _, part := range lab.Parts {
				if r.IntN(2) == 0 {
					continue
				}
				parts = append(parts, fmt.Sprintf("%s: {points: %d, bonus: %t}", part.Name, 1+r.IntN(50), r.IntN(3) == 0))
				for _, test := range part.Tests[:len(part.Tests)-1] {
					if r.IntN(8) == 0 {
						dropped = append(dropped, test.Name+": dropped")
					}
				}
			}
			if parts != nil && r.IntN(2) == 0 {
				labs = append(labs, fmt.Sprintf("%s: {parts: {%s}, tests: {%s}}",
					lab.Dir, strings.Join(parts, ", "), strings.Join(dropped, ", ")))
			}
		}
	}
	return "labs: {" + strings.Join(labs, ", ") + "}"
}

// gradedRules returns the rules by which the tests of each part fail our mutants, if a table of the handouts
// has them. The others, such as panics, are explained in text that every release has.
func gradedRules(t *testing.T, source *release.Course) map[string][]string {
	inTable := make(map[string]bool)
	for _, name := range source.Tree.Below("handouts") {
		if path.Ext(name) == ".md" {
			for _, rule := range handout.Parse(source.Tree[name], make(handout.IDs)).Rules {
				inTable[rule.Name] = true
			}
		}
	}
	c := theCourse(t)
	rules := make(map[string][]string)
	for i, lab := range c.Labs {
		mutants, err := recipe.Mutants(c, &c.Labs[i])
		require.NoError(t, err)
		for _, m := range mutants {
			for _, test := range m.CaughtBy {
				part := course.PartOf(lab.Dir, test)
				if inTable[m.Breaks] && !slices.Contains(rules[part], m.Breaks) {
					rules[part] = append(rules[part], m.Breaks)
				}
			}
		}
	}
	return rules
}

// A releasedChoice is a release with its parsed pages.
type releasedChoice struct {
	*release.Release
	pages map[string]*handout.Page
	has   map[string]bool // labs and parts
}

func readChoice(made *release.Release) *releasedChoice {
	c := &releasedChoice{Release: made, pages: make(map[string]*handout.Page), has: make(map[string]bool)}
	for name, text := range made.Files {
		if path.Ext(name) == ".md" {
			c.pages[name] = handout.Parse(text, make(handout.IDs))
		}
	}
	for _, lab := range made.Labs() {
		c.has[lab.Dir] = true
		for _, part := range lab.Parts {
			c.has[part.Name] = true
		}
	}
	return c
}

// topics has words that a page may use only if students have a lab or a part.
var topics = map[string][]string{
	"1A":        {"time server", "Cristian"},
	"1B":        {"averager"},
	"1C":        {"Lamport clock", "Lamport time"},
	"1D":        {"vector clock"},
	"1R":        {"replicatest", "NewReplica"},
	"2B":        {"bully", "Bully", "TAKE-OVER", "VICTORY"},
	"2C":        {"ring election"},
	"3A":        {"Napster", "Gnutella", "KaZaA", "searchtest"},
	"3B":        {"swarm", "choke"},
	"3C":        {"your own Chord", "`Chord`", "Chord ring"},
	"3K":        {"in Kademlia"},
	"4A":        {"rafttest"},
	"4P":        {"Paxos", "paxostest"},
	"5A":        {"key-value", "kvtest"},
	"5T":        {"TxnClerk"},
	"5R":        {"GroupClerk", "runGroupTxns"},
	"lab4-raft": {"Raft"},
}

// unusedMarks matches the line of the README that names the marks to ignore. It is the only one with missing parts.
var unusedMarks = regexp.MustCompile("(?m)^.*`Your code here`.*\\d[A-Z]\\. .*$")

// checkMentions checks that the texts name only labs and parts that students have.
func (c *releasedChoice) checkMentions(t *testing.T, table []marks.Lab) {
	forbidden := []string{"<!-- if ", "<!-- only ", "<!-- end "}
	add := func(name string) {
		if !c.has[name] {
			forbidden = append(append(forbidden, name), topics[name]...)
		}
	}
	for _, lab := range table {
		add(lab.Dir)
		for _, part := range lab.Parts {
			add(part.Name)
		}
	}
	for name, text := range c.Files {
		if name == "README.md" {
			text = unusedMarks.ReplaceAll(text, nil)
		}
		if c.pages[name] == nil && name != "Makefile" && path.Base(name) != marks.OwnTests {
			continue
		}
		read := strings.ReplaceAll(readable(name, text), "ReadRaftState", "") // every release has this method
		for _, lab := range slices.Backward(c.Labs()) {                       // a title may contain an earlier one
			_, title, _ := strings.Cut(lab.Title, ": ")
			read = strings.ReplaceAll(read, title, "") // a lab keeps its title, whichever parts it has
		}
		for _, word := range forbidden {
			assert.False(t, strings.Contains(read, word), "%s mentions %q, which is missing", name, word)
		}
	}
}

// checkLinks checks that each link leads to a file, or to a place in a page.
func (c *releasedChoice) checkLinks(t *testing.T) {
	for name, page := range c.pages {
		for _, link := range page.Links() {
			file, fragment, inCourse := handout.Target(name, link)
			switch target := c.pages[file]; {
			case !inCourse:
			case target != nil:
				assert.NotEmpty(t, target.ID(fragment), "%s links to %s", name, link)
			default:
				assert.True(t, c.Files[file] != nil || c.Files.Below(file) != nil, "%s links to %s", name, link)
			}
		}
	}
}

var (
	partRow    = regexp.MustCompile(`(?m)^\| (\d+[A-Z]) \|.*`)
	openedStub = regexp.MustCompile(`\]\(([\w./-]+\.go)\) \(([^)]+)\)`) // with its parts
	linkToCode = regexp.MustCompile(`\]\(([\w./-]+\.go)\)`)
)

// checkLabReadmes checks that the labs' READMEs list the same files for each part as "Files to open" does.
func (c *releasedChoice) checkLabReadmes(t *testing.T) {
	var want, got []string
	_, table, _ := strings.Cut(string(c.Files["README.md"]), "## Files to open")
	for _, m := range openedStub.FindAllStringSubmatch(table, -1) {
		for part := range strings.SplitSeq(m[2], ", ") {
			want = append(want, part+" "+m[1])
		}
	}
	for _, lab := range c.Labs() {
		for _, row := range partRow.FindAllStringSubmatch(string(c.Files[lab.Dir+"/README.md"]), -1) {
			for _, link := range linkToCode.FindAllStringSubmatch(row[0], -1) {
				got = append(got, row[1]+" "+path.Join(lab.Dir, link[1]))
			}
		}
	}
	assert.NotEmpty(t, want)
	assert.ElementsMatch(t, want, got, "the files to edit in lab*/README.md")
}

var (
	namedTest     = regexp.MustCompile(`\bTest[A-Z]\w*\d[A-Z]\b`)
	namedSchedule = regexp.MustCompile(`lab debug (lab[\w-]+) ([a-z0-9-]+)`)
)

// testsIn returns the names of the tests that some files of the release declare.
func (c *releasedChoice) testsIn(suffix string) (names []string) {
	for name, text := range c.Files {
		if strings.HasSuffix(name, suffix) {
			for line := range strings.Lines(string(text)) {
				if strings.HasPrefix(line, "func Test") {
					names = append(names, namedTest.FindAllString(line, 1)...)
				}
			}
		}
	}
	return names
}

// checkCommands checks that the release has the tests and schedules that its pages name, and no test of a missing part.
func (c *releasedChoice) checkCommands(t *testing.T) {
	tests := c.testsIn("_test.go")
	for _, test := range tests {
		assert.True(t, c.has[test[len(test)-2:]], "a complete solution would fail %s", test)
	}
	for name := range c.pages {
		text := string(c.Files[name])
		for _, test := range namedTest.FindAllString(text, -1) {
			assert.True(t, slices.Contains(tests, test), "%s names %s", name, test)
		}
		for _, m := range namedSchedule.FindAllStringSubmatch(text, -1) {
			assert.NotNil(t, c.Files[m[1]+"/schedules/"+m[2]+".json"], "%s names the schedule %s", name, m[2])
		}
	}
}

// checkRules checks that the pages of each lab, or of one that it builds on, state the rules that are graded.
func (c *releasedChoice) checkRules(t *testing.T, graded map[string][]string) {
	for _, lab := range c.Labs() {
		stated := make(map[string]bool)
		for name, page := range c.pages {
			isOfLab := slices.ContainsFunc(lab.Dirs(), func(dir string) bool { return handout.BelongsTo(name, dir) })
			if isOfLab || name == "handouts/testing.md" {
				for _, rule := range page.Rules {
					stated[rule.Name] = true
				}
			}
		}
		for _, part := range lab.Parts {
			for _, rule := range graded[part.Name] {
				assert.True(t, stated[rule], "%s grades the rule %s: repeat its row on the part's page", part.Name, rule)
			}
		}
	}
}

// checkPoints checks that each lab's handout states its points.
func (c *releasedChoice) checkPoints(t *testing.T) {
	read := func(page string) ([]byte, error) {
		if c.Files[page] == nil {
			return nil, fs.ErrNotExist
		}
		return c.Files[page], nil
	}
	for _, lab := range c.Labs() {
		differences, err := grading.PromisesIn(read, &lab)
		require.NoError(t, err)
		assert.Empty(t, differences)
	}
}

// checkExtras checks that each lab has an example of an own test, and a quiz with questions. "lab test" must also be
// able to leave out each bonus part.
func (c *releasedChoice) checkExtras(t *testing.T) {
	for _, lab := range c.Labs() {
		assert.NotEmpty(t, c.testsIn(lab.Dir+"/"+marks.OwnTests), "%s has no example of an own test", lab.Dir)
		assert.Regexp(t, `(?m)^\d+\. `, string(c.Files["handouts/quiz/"+lab.Dir+".md"]))
		for _, part := range lab.Parts {
			isKnown := slices.ContainsFunc(course.Find(lab.Dir).Stubs, func(s course.Stubs) bool { return s.Part == part.Name })
			assert.True(t, !part.Bonus || isKnown, "package course does not name the stubs of %s", part.Name)
		}
	}
}
