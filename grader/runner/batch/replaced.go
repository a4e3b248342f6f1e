package batch

import (
	"maps"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/labrpc/source"
)

// markReplaced records which parts ran on stubs because files were rejected or missing, so that reports don't blame the
// student for what the stubs did. missing lists the stubs that were already in use before any file was rejected.
func (g *Grading) markReplaced(grade *marks.Grade, sub *intake.Submission, missing []string) error {
	stubFiles, err := g.Course.Stubs(g.Lab)
	if err != nil {
		return err
	}
	for i := range grade.Parts {
		part := &grade.Parts[i]
		used := partsBelow(g.Course.Labs, part.Name, func(p marks.Part) []string { return p.On })
		isUsed := func(name string) bool { return slices.Contains(used, name) }
		hasStub, hasOwnCode := false, false
		needed := &intake.Submission{Files: maps.Clone(sub.Files)}
		for _, name := range slices.Sorted(maps.Keys(stubFiles)) {
			marked := source.MarkedParts(string(stubFiles[name]))
			if len(marked) > 0 && !slices.ContainsFunc(marked, isUsed) {
				delete(needed.Files, name)
			}
			standsIn := slices.Contains(sub.StandIns, name)
			if standsIn && slices.ContainsFunc(marked, isUsed) && !slices.Contains(missing, name) {
				part.Replaced = append(part.Replaced, name)
			}
			switch {
			case !slices.Contains(marked, part.Name):
			case standsIn:
				hasStub = true
			case slices.Contains(sub.Deleted, name): // the student moved this code to another file
				hasOwnCode = true
			case sub.Paths[name] != "" && !stubs.Untouched(sub.Files[name], stubFiles[name]):
				hasOwnCode = true
			}
		}
		part.OnlyStubs = hasStub && !hasOwnCode
		part.Files = needed.Digest()
	}
	return nil
}

// partsBelow returns a part and all the parts that it builds on, directly or indirectly. on returns the parts that one
// part builds on directly.
func partsBelow(labs []marks.Lab, name string, on func(marks.Part) []string) []string {
	used := []string{name}
	for _, lab := range slices.Backward(labs) { // parts only build on earlier parts
		for _, part := range slices.Backward(lab.Parts) {
			if slices.Contains(used, part.Name) {
				used = append(used, on(part)...)
			}
		}
	}
	return used
}
