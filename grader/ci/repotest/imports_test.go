package repotest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// levels orders the grader's folders. Besides its own packages, a folder may import only those of a lower level.
var levels = map[string]int{
	"internal":  0,
	"commits":   1,
	"people":    1,
	"sandbox":   1,
	"skip":      1,
	"marks":     2,
	"intake":    3,
	"review":    4,
	"runner":    4,
	"report":    5,
	"grading":   6,
	"interview": 6,
	"labcheck":  6,
	"release":   6,
	"term":      7,
	"ci":        8,
	"cli":       8,
}

// commandLevels orders the packages in labrpc/cmd/internal, which do the work of the students' commands.
var commandLevels = map[string]int{
	"terminal": 0,
	"lab":      1,
	"build":    2,
	"handout":  2,
	"run":      3,
	"search":   4,
	"failure":  5,
}

// commandPackage returns the name of a package in labrpc/cmd/internal, or "" for other paths.
func commandPackage(path string) string {
	below, ok := strings.CutPrefix(path, "labrpc/cmd/internal/")
	if !ok {
		return ""
	}
	name, _ := folders(below)
	return name
}

// whyNotImport returns the rule that forbids an import, or "". The paths are relative to the module.
func whyNotImport(from, to string) string {
	fromTop, fromFolder := folders(from)
	toTop, toFolder := folders(to)
	switch {
	case toTop == "grader" && (fromTop == "labrpc" || fromTop == "labgob"):
		return "students don't get the grader"
	case commandPackage(from) != "" && commandPackage(to) != "":
		if a, b := commandPackage(from), commandPackage(to); a != b && commandLevels[b] >= commandLevels[a] {
			return "a package in labrpc/cmd/internal imports only those of a lower level"
		}
	case fromTop == "labrpc" && toTop == "labrpc":
		if isTool := func(folder string) bool { return folder == "cmd" || folder == "tool" }; isTool(toFolder) && !isTool(fromFolder) {
			return "in labrpc, only cmd and tool import cmd or tool"
		}
	case fromTop == "grader" && toTop == "grader" && fromFolder != "" && fromFolder != toFolder:
		if fromFolder == "report" && toFolder == "runner" {
			return "a report is written from stored results, without running anything"
		}
		if levels[toFolder] >= levels[fromFolder] {
			return "a folder imports only folders of a lower level"
		}
	}
	return ""
}

// folders returns the first two elements of a path.
func folders(path string) (top, second string) {
	top, rest, _ := strings.Cut(path, "/")
	second, _, _ = strings.Cut(rest, "/")
	return top, second
}

// The rules don't apply to test files, or to the packages that only support tests.
func TestImportsPointDown(t *testing.T) {
	enterRepository(t)
	t.Setenv("GOPROXY", "off") // only our own imports matter, so PostgreSQL's modules need not be downloaded
	const format = `{{.ImportPath}} {{join .Imports " "}}`
	listing := output(t, "go", "list", "-e", "-tags=servers", "-f", format, "./grader/...", "./labrpc/...", "./labgob/...")
	require.Contains(t, listing, "distlabs/grader/review ")
	for line := range strings.Lines(listing) {
		fields := strings.Fields(line)
		from, isOurs := strings.CutPrefix(fields[0], "distlabs/")
		top, folder := folders(from)
		if !isOurs || folder == "hidden" || top == "grader" && strings.HasSuffix(from, "test") {
			continue
		}
		if top == "grader" && folder != "" {
			assert.Contains(t, levels, folder, "give the new folder a level")
		}
		if name := commandPackage(from); name != "" {
			assert.Contains(t, commandLevels, name, "give the new package a level")
		}
		for _, imported := range fields[1:] {
			if to, isOurs := strings.CutPrefix(imported, "distlabs/"); isOurs {
				assert.Empty(t, whyNotImport(from, to), "%s imports %s", from, to)
			}
		}
	}
}

// The packages that turn results into grades don't link the simulator, even through other packages.
func TestScoringOnlyReadsResults(t *testing.T) {
	enterRepository(t)
	linked := strings.Fields(output(t, "go", "list", "-deps", "./grader/marks", "./grader/review", "./grader/report"))
	require.Contains(t, linked, "distlabs/labrpc/result")
	for _, engine := range []string{"distlabs/labrpc", "distlabs/labrpc/simtest", "testing"} {
		assert.NotContains(t, linked, engine)
	}
}

// Explaining a failure can't change its verdict, because these packages can reach neither the run nor the test.
func TestExplanationsDoNotReachTheVerdict(t *testing.T) {
	enterRepository(t)
	for pkg, forbidden := range map[string][]string{
		"./labrpc/internal/diagnose": {"testing", "distlabs/labrpc/simtest", "distlabs/labrpc/result", "distlabs/labrpc"},
		"./labrpc/internal/facts":    {"testing", "distlabs/labrpc/simtest"},
	} {
		linked := strings.Fields(output(t, "go", "list", "-deps", pkg))
		for _, name := range forbidden {
			assert.NotContains(t, linked, name, pkg)
		}
	}
}

func TestRulesOfImport(t *testing.T) {
	for _, allowed := range [][2]string{
		{"grader", "grader/cli"},
		{"grader/report", "grader/review/record"},
		{"grader/runner/batch", "grader/runner"},
		{"grader/runner", "labrpc/tool/testprocess"},
		{"labrpc/cmd/lab", "labrpc/tool/computer"},
		{"labrpc/cmd/internal/failure", "labrpc/cmd/internal/run"},
	} {
		assert.Empty(t, whyNotImport(allowed[0], allowed[1]), allowed)
	}
	for _, forbidden := range [][2]string{
		{"grader/marks", "grader/intake"},
		{"grader/review", "grader/runner"},
		{"grader/report/handout", "grader/runner/store"},
		{"labrpc/simtest", "labrpc/tool/computer"},
		{"labrpc/tool/why", "grader/marks"},
		{"labrpc/cmd/internal/run", "labrpc/cmd/internal/failure"},
		{"labrpc/cmd/internal/build", "labrpc/cmd/internal/handout"},
	} {
		assert.NotEmpty(t, whyNotImport(forbidden[0], forbidden[1]), forbidden)
	}
}
