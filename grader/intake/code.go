package intake

import (
	"path"
	"slices"

	"distlabs/grader/internal/stubs"
	"distlabs/labrpc/source"
)

// A code is a .go file, as far as a search needs to compare it with others.
type code struct {
	version
	text     []byte // a renamed file doesn't have it
	pkg      string
	declared []string // sorted
}

func codeOf(f *file, name string, text []byte) code {
	declared := source.Declared(text)
	slices.Sort(declared)
	return code{version: version{f, name}, text: text, pkg: source.PackageName(text), declared: declared}
}

// isVersionOf reports whether two files can't both be part of one program. One of them may have a wrong package line.
func (c code) isVersionOf(other code) bool {
	hasSameName := path.Base(c.name) == path.Base(other.name)
	if c.pkg == other.pkg {
		return hasSameName || c.overlaps(other)
	}
	return hasSameName && (c.pkg == "" || c.pkg == "main") && c.overlaps(other)
}

func (c code) overlaps(other code) bool {
	return slices.ContainsFunc(c.declared, func(name string) bool {
		_, isDeclared := slices.BinarySearch(other.declared, name)
		return isDeclared
	})
}

// A program holds the graded files with an index, because comparing every pair of large files would take minutes.
type program struct {
	files        []code
	declaring    map[symbol]int // an index in files
	fingerprints map[string]bool
}

type symbol struct{ pkg, name string }

func newProgram(files []version) *program {
	p := &program{declaring: make(map[symbol]int), fingerprints: make(map[string]bool)}
	for i, v := range files {
		c := codeOf(v.file, v.name, v.text)
		p.files = append(p.files, c)
		p.fingerprints[stubs.Fingerprint(c.text)] = true
		for _, name := range c.declared {
			p.declaring[symbol{c.pkg, name}] = i
		}
	}
	return p
}

// contains reports whether one of the files has this code, apart from white space and the wording of comments.
func (p *program) contains(text []byte) bool { return p.fingerprints[stubs.Fingerprint(text)] }

// versionsOf returns the files that c is a version of.
func (p *program) versionsOf(c code) (versions []version) {
	overlaps := make(map[int]bool)
	for _, name := range c.declared {
		if i, isDeclared := p.declaring[symbol{c.pkg, name}]; isDeclared {
			overlaps[i] = true
		}
	}
	for i, other := range p.files {
		if overlaps[i] || path.Base(c.name) == path.Base(other.name) && c.isVersionOf(other) {
			versions = append(versions, other.version)
		}
	}
	return versions
}
