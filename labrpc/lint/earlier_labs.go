package lint

import (
	"go/ast"
	"slices"
	"strings"
)

// stubNames lists the exported names in the stubs of each lab that another lab builds on, and the methods of the types
// that the later lab is given. The student has overwritten the stubs, so lint cannot read them.
var stubNames = map[string][]string{
	"distlabs/lab4-raft": {
		"Acceptor", "AppendEntriesArgs", "AppendEntriesReply", "Entry", "InstallSnapshotArgs", "InstallSnapshotReply",
		"Make", "MakeWith", "NewAcceptor", "NewProposer", "Proposer", "Raft", "RequestVoteArgs", "RequestVoteReply",
	},
	"distlabs/lab4-raft.Raft": {
		"AppendEntries", "ChangeServers", "GetState", "InstallSnapshot", "Kill", "Leader", "ReadIndex", "RequestVote",
		"Snapshot", "Start",
	},
}

// checkEarlierLabs warns of names that the student has added to an earlier lab, and that its reference therefore lacks.
func (k *checker) checkEarlierLabs() {
	for _, f := range k.Syntax {
		k.inspect(f, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			owner := k.ownerOf(sel)
			lab, _, _ := strings.Cut(strings.TrimPrefix(owner, "distlabs/"), ".")
			names := stubNames[owner]
			if names != nil && slices.Contains(k.lab.On, lab) && !slices.Contains(names, sel.Sel.Name) {
				k.add(ruleOwnHelper, sel.Sel.Pos(), "%s is not declared in the original stubs for %s", sel.Sel.Name, lab)
			}
			return true
		})
	}
}

// ownerOf returns the imported package or type that a selector selects from, in the form of the keys of stubNames.
func (k *checker) ownerOf(sel *ast.SelectorExpr) string {
	if path, _ := k.Qualified(sel); path != "" {
		return path
	}
	for _, e := range []ast.Expr{sel.X, k.onlyValue(sel.X)} {
		if assertion, ok := ast.Unparen(e).(*ast.TypeAssertExpr); ok {
			if pointer, ok := assertion.Type.(*ast.StarExpr); ok {
				path, name := k.Qualified(pointer.X)
				return path + "." + name
			}
		}
	}
	return foreignType(k.Info.TypeOf(sel.X))
}
