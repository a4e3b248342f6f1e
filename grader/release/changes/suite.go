package changes

import (
	"go/ast"
	"go/constant"
	"go/types"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/marks"
	"distlabs/labrpc/course"
)

// A suite holds the tests of a lab, and the packages of the labs that they use.
type suite struct {
	tests  *scope
	rules  map[string]rule
	shared map[string]string // the code of the packages' other declarations, by names such as rafttest.Cluster.Start
}

// A rule holds the statement of a rule and the code that checks it.
type rule struct {
	statement string
	code      string // of the functions that name the rule
}

// setup lists the functions that run with every test, although no test calls them.
var setup = []string{"TestMain", "init"}

// readSuite reads the tests of a lab. Packages that only other tests use are left out.
func readSuite(files map[string][]byte, lab *marks.Lab) (*suite, error) {
	tests, err := readScope(files, func(name string) bool {
		dir := path.Dir(name)
		return strings.HasSuffix(name, "_test.go") && (dir == lab.Dir || dir == lab.Hidden())
	})
	if err != nil {
		return nil, err
	}
	names := slices.Clone(setup)
	for test := range lab.Tests() {
		names = append(names, test.Name)
	}
	used := tests.reach(names...)
	s := &suite{tests: tests, rules: make(map[string]rule), shared: make(map[string]string)}
	s.shared["the test setup"] = tests.code(setup...)
	isUnused := func(pkg imported) bool { return !used[pkg.name] && pkg.name != "." && pkg.name != "_" }
	open := ownPackages(slices.DeleteFunc(slices.Clone(tests.imports), isUnused))
	for seen := make(map[string]bool); len(open) > 0; open = open[1:] {
		dir := open[0]
		if seen[dir] {
			continue
		}
		seen[dir] = true
		pkg, err := readScope(files, func(name string) bool { return path.Dir(name) == dir && isSource(name) })
		if err != nil {
			return nil, err
		}
		s.addPackage(path.Base(dir), pkg)
		open = append(open, ownPackages(pkg.imports)...)
	}
	return s, nil
}

// ownPackages returns the sorted folders of the imported packages of the course, at any depth. It leaves out the stubs,
// which a submission replaces, and the framework, which is compared once for all labs. A package of another module
// has no files in the course, so it adds nothing.
func ownPackages(imports []imported) (dirs []string) {
	for _, pkg := range imports {
		if _, dir, found := strings.Cut(pkg.path, "/"); found && !course.IsLab(dir) && !isFramework(dir) {
			dirs = append(dirs, dir)
		}
	}
	slices.Sort(dirs)
	return dirs
}

// addPackage adds the rules and the other declarations of a package.
func (s *suite) addPackage(name string, pkg *scope) {
	statements := make(map[string]string) // by the constant with the rule's name
	var others []declaration
	for _, id := range slices.Sorted(maps.Keys(pkg.declared)) {
		for _, d := range pkg.declared[id] {
			found := rulesIn(pkg, d)
			maps.Copy(statements, found)
			if len(found) == 0 {
				others = append(others, d)
			}
		}
	}
	checks := make(map[string]bool) // the declarations that name a rule
	for id, statement := range statements {
		r := s.rules[id] // two packages may have a rule of the same name
		r.statement = strings.TrimSpace(r.statement + " " + statement)
		for _, d := range others {
			if d.names[id] {
				r.code += d.code
				checks[d.name] = true
			}
		}
		s.rules[id] = r
	}
	for _, d := range others {
		if !checks[d.name] {
			s.shared[name+"."+d.name] += d.code
		}
	}
}

// rulesIn returns the statements of the rules that a declaration defines, by their names.
func rulesIn(pkg *scope, d declaration) map[string]string {
	statements := make(map[string]string)
	for node := range ast.Preorder(d.node) {
		fields := fieldsOf(node)
		if fields["Name"] == nil || fields["Statement"] == nil {
			continue
		}
		statement := types.ExprString(fields["Statement"])
		if value := pkg.value(fields["Statement"]); value.Kind() == constant.String {
			statement = constant.StringVal(value)
		}
		statements[strings.Trim(types.ExprString(fields["Name"]), `"`)] = statement
	}
	return statements
}
