package attempt

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// stubsOf reads the stubs of one of the course's labs, and of the labs that it builds on.
func stubsOf(t *testing.T, lab string) map[string][]byte {
	t.Helper()
	all := make(map[string][]byte)
	for _, folder := range course.Find(lab).Folders() {
		files, err := source.Compiled(filepath.Join("../../..", folder), nil)
		if os.IsNotExist(err) {
			t.Skipf("this course has no %s", folder)
		}
		require.NoError(t, err)
		for name, text := range files {
			all[folder+"/"+name] = text
		}
	}
	return all
}

// edited returns a copy of some files with statements at the start of functions. A key that ends in .go names a file,
// to which declarations are added instead.
func edited(t *testing.T, files map[string][]byte, edits map[string]string) map[string][]byte {
	t.Helper()
	files = maps.Clone(files)
	for where, code := range edits {
		if strings.HasSuffix(where, ".go") {
			if files[where] == nil {
				files[where] = []byte("package lab\n")
			}
			files[where] = slices.Concat(files[where], []byte("\n"+code+"\n"))
			continue
		}
		receiver, name, isMethod := strings.Cut(where, ".")
		head := regexp.MustCompile(`(?m)^func ` + where + `\(.*\{$`)
		if isMethod {
			head = regexp.MustCompile(`(?m)^func \(\w+ \*` + receiver + `\) ` + name + `\(.*\{$`)
		}
		found := 0
		for file, text := range files {
			found += len(head.FindAll(text, -1))
			files[file] = head.ReplaceAll(text, []byte("$0\n"+code))
		}
		require.Equal(t, 1, found, where)
	}
	return files
}

// touched describes the lab's parts that are not untouched: "4A 4B?" if 4A is begun and 4B is unknown.
func touched(w Work) string {
	var names []string
	for name, part := range w.Parts() {
		switch {
		case name[0] != w.Lab[len("lab")]:
		case part.State == Begun:
			names = append(names, name)
		case part.State == Unknown:
			names = append(names, name+"?")
		}
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// Any one of a part's functions is enough to start it, and starts no later part.
func TestEachFunctionStartsItsPart(t *testing.T) {
	for _, lab := range []string{"lab1-clocks", "lab2-election", "lab3-chord", "lab4-raft", "lab5-kvraft"} {
		stubs := stubsOf(t, lab)
		require.Empty(t, touched(Work{Lab: lab, Files: stubs, Stubs: stubs}))
		require.Empty(t, touched(Work{Lab: lab, Files: stubs}), "without the released stubs")
		for _, d := range outlineOf(stubs, lab).all {
			if d.markers == nil || d.markers[0][0] != lab[len("lab")] {
				continue
			}
			files := edited(t, stubs, map[string]string{d.name: "println()"})
			for _, released := range []map[string][]byte{stubs, nil} {
				got := touched(Work{Lab: lab, Files: files, Stubs: released})
				if len(d.markers) > 1 {
					got = strings.TrimSuffix(got, "?")
				}
				require.Equal(t, d.markers[0], got, d.name)
			}
		}
	}
}

func TestFirstStepsOfTheHandouts(t *testing.T) {
	const save = "env.Persister().Save(nil, nil)"
	for name, tc := range map[string]struct {
		lab   string
		edits map[string]string
		want  string
	}{
		"heartbeats": {"lab4-raft", map[string]string{
			"Raft.GetState":      "rf.lock()",
			"Raft.AppendEntries": "reply.Term = args.Term",
			"MakeWith":           "send(AppendEntriesArgs{Term: 1, PrevLogIndex: 0})",
		}, "4A"},
		"the follower": {"lab4-raft", map[string]string{
			"Raft.AppendEntries": "reply.Success = args.PrevLogIndex == 0",
		}, "4A? 4B"},
		"a save function that nothing calls yet": {"lab4-raft", map[string]string{
			"lab4-raft/disk.go": "func persist() {" + save + "}",
		}, "4C"},
		"a save in Start": {"lab4-raft", map[string]string{"Raft.Start": save}, "4B 4C"},
		"Paxos saves":     {"lab4-raft", map[string]string{"Acceptor.Prepare": save}, "4P"},
		"Paxos saves in an extra handler": {"lab4-raft", map[string]string{
			"Acceptor.Prepare":  "a.n++",
			"lab4-raft/more.go": "func write() {" + save + "}\nfunc (a *Acceptor) Learn() { write() }",
		}, "4P"},
		"both have a method save": {"lab4-raft", map[string]string{
			"Acceptor.Prepare":  "a.save()",
			"Raft.RequestVote":  "rf.save()",
			"lab4-raft/disk.go": "func (rf *Raft) save() {}\nfunc (a *Acceptor) save() {" + save + "}",
		}, "4A 4P"},
		"another type has a method save": {"lab4-raft", map[string]string{
			"Acceptor.Prepare":  "a.save()",
			"Raft.RequestVote":  "rf.log.save()",
			"lab4-raft/disk.go": "func (l *log) save() {}\nfunc (a *Acceptor) save() {" + save + "}",
		}, "4A 4P"},
		"both use one helper": {"lab4-raft", map[string]string{
			"Acceptor.Prepare":   "write()",
			"Raft.RequestVote":   "write()",
			"lab4-raft/paxos.go": "func write() {" + save + "}",
		}, "4A 4C 4P"},
		"the clerk":     {"lab5-kvraft", map[string]string{"Clerk.Get": "c.do()"}, "5A"},
		"the size test": {"lab5-kvraft", map[string]string{"MakeKV": "_ = o.MaxState"}, "5A? 5B"},
		"the service's reads": {"lab5-kvraft", map[string]string{
			"KV.Do": "kv.rf.ReadIndex()",
		}, "5A 5C"},
		"Raft's reads":     {"lab5-kvraft", map[string]string{"Raft.ReadIndex": "rf.lock()"}, "5C"},
		"Raft's snapshots": {"lab5-kvraft", map[string]string{"MakeWith": "env.Persister().ReadSnapshot()"}, ""},
		"the shard test":   {"lab5-kvraft", map[string]string{"KV.Do": "kvapi.ShardOf(key)"}, "5A 5E"},
		"the loop of rounds": {"lab3-chord", map[string]string{
			"Chord.Form": "go c.Stabilise()",
		}, "3C 3D"},
		"Kademlia's distance": {"lab3-chord", map[string]string{
			"lab3-chord/kademlia.go": "func distance(a, b int) int { return a ^ b }",
		}, "3K?"},
		"a type in a new file": {"lab3-chord", map[string]string{
			"lab3-chord/buckets.go": "type bucket []int\nfunc (b bucket) oldest() int { return b[0] }",
		}, "3A? 3B? 3C? 3D? 3E? 3K?"},
		"an unused function in a new file": {"lab3-chord", map[string]string{
			"lab3-chord/debug.go": "func debug() { println() }",
		}, ""},
		"the student's own method Snapshot": {"lab5-kvraft", map[string]string{
			"KV.Do":                 "store{}.Snapshot()",
			"lab5-kvraft/server.go": "type store struct{}\nfunc (store) Snapshot() {}",
		}, "5A 5B?"},
		"Chord's helper in Kademlia's file": {"lab3-chord", map[string]string{
			"Between":                "distance(a, b)",
			"lab3-chord/kademlia.go": "func distance(a, b int) int { return b - a }",
		}, "3C"},
	} {
		t.Run(name, func(t *testing.T) {
			stubs := stubsOf(t, tc.lab)
			require.Equal(t, tc.want, touched(Work{Lab: tc.lab, Files: edited(t, stubs, tc.edits), Stubs: stubs}))
		})
	}
}

func TestObservations(t *testing.T) {
	stubs := stubsOf(t, "lab4-raft")
	edits := map[string]string{"MakeWith": "f()", "Raft.RequestVote": "f()", "Raft.AppendEntries": "f(args.Entries)"}
	w := Work{Lab: "lab4-raft", Files: edited(t, stubs, edits), Stubs: stubs}
	require.Equal(t, Part{State: Begun, Stubs: []string{"Raft.Start"}}, w.Parts()["4B"])
	require.Equal(t, Part{State: Untouched, Unused: []string{"Save", "ReadRaftState"}}, w.Parts()["4C"])

	require.Equal(t, []string{"Acceptor.Prepare", "Acceptor.Accept", "Proposer.Propose"}, w.Parts()["4P"].Stubs,
		"the constructors and Kill may stay as they are")

	w.Incomplete = true
	require.Equal(t, Part{State: Unknown}, w.Parts()["4C"], "a missing file may use Save")
}

func TestAHandedOutRaftIsNotTheStudents(t *testing.T) {
	stubs := stubsOf(t, "lab5-kvraft")
	ours := edited(t, stubs, map[string]string{"Raft.ReadIndex": "rf.confirm()", "Raft.Leader": "rf.lock()"})
	require.Empty(t, touched(Work{Lab: "lab5-kvraft", Files: ours, Stubs: stubs, Solutions: ours}))
}

// The handout of 4C offers two functions of the reference. Only the grader has the reference, but it must agree with lab.
func TestAHelperFromTheHandoutStartsItsPart(t *testing.T) {
	stubs := stubsOf(t, "lab4-raft")
	pasted := edited(t, stubs, map[string]string{"lab4-raft/disk.go": "func write() { disk.Save(nil, nil) }"})
	ours := edited(t, pasted, map[string]string{"Raft.RequestVote": "lock()", "lab4-raft/lock.go": "func lock() {}"})
	withState := edited(t, ours, map[string]string{"lab4-raft/disk.go": "type onDisk struct{}"})
	for want, files := range map[string]map[string][]byte{"4C": pasted, "4A 4C": withState} {
		require.Equal(t, want, touched(Work{Lab: "lab4-raft", Files: files, Stubs: stubs}))
		require.Equal(t, want, touched(Work{Lab: "lab4-raft", Files: files, Stubs: stubs, Solutions: ours}))
	}
	require.Equal(t, "4A", touched(Work{Lab: "lab4-raft", Files: ours, Stubs: stubs, Solutions: ours}), "a left-over")
}

// An instructor's lab needs only its markers.
func TestALabWithoutARow(t *testing.T) {
	const stub = `package vote

type Node struct{}

func (n *Node) Handle() error {
	// Your code here (6A, 6B).
	return errors.New("not written")
}

func (n *Node) Recover() int {
	// Your code here (6B).
	return 0
}
`
	const method = "func (n *Node) Recover"
	for name, tc := range map[string]struct{ old, new, want string }{
		"another marker":       {"(6A, 6B)", "(6A)", ""},
		"another layout":       {"{\n\t// Your code here (6B).\n\treturn 0\n}", "{ return 0 }", ""},
		"Windows line endings": {"\n", "\r\n", ""},
		"its own function":     {"return 0", "return n.count", "6B"},
		"another constant":     {"return 0", "return -1", "6B?"},
		"a shared function":    {`errors.New("not written")`, "n.err", "6A? 6B?"},
		"only a field":         {"struct{}", "struct{ votes int }", "6A?"},
		"a missing function":   {"Recover", "restore", "6A? 6B?"},
		"an embedded type":     {method + "() int {", "func (c *core) Recover() int {\nc.n++", "6A? 6B"},
	} {
		text := strings.ReplaceAll(stub, tc.old, tc.new)
		if strings.Contains(text, "core") {
			text = strings.Replace(text, "struct{}", "struct{ *core }", 1)
		}
		w := Work{
			Lab:   "lab6-vote",
			Files: map[string][]byte{"lab6-vote/mine.go": []byte(text)},
			Stubs: map[string][]byte{"lab6-vote/vote.go": []byte(stub)},
		}
		require.Equal(t, tc.want, touched(w), name)

		w.Files["lab6-vote/broken.go"] = []byte("package vote\n\nfunc {")
		require.Equal(t, Unknown, w.Parts()["6B"].State, "after a syntax error")
	}
}

func TestOwnHandlersDoNotStartALaterPart(t *testing.T) {
	stubs := map[string][]byte{"lab6-chain/chain.go": []byte(`package chain

type Server struct{}

func NewServer() any {
	// Your code here (6A).
	return nil
}

func (s *Server) Reconfigure() {
	// Your code here (6B).
}
`)}
	files := edited(t, stubs, map[string]string{
		"NewServer":           "go build().loop()",
		"lab6-chain/chain.go": "func build() *Server { return &Server{} }\nfunc (s *Server) loop() {}",
		"lab6-chain/put.go":   "type PutArgs struct{}\nfunc (s *Server) Put(args *PutArgs) { s.loop() }",
	})
	require.Equal(t, "6A", touched(Work{Lab: "lab6-chain", Files: files, Stubs: stubs}))
}
