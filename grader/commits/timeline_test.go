package commits

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDecide(t *testing.T) {
	for _, s := range stories {
		t.Run(s.rule, func(t *testing.T) { require.Equal(t, s.want, summary(Decide(s.facts()))) })
	}
}

// A student's report says when a fetch first saw the work. For files that came back, that is when they did.
func TestOptionsSayWhenTheyWereSeen(t *testing.T) {
	s := story{commits: "a -9; b -5", fetches: "a -8 -5; b -4 5; _ 6 7; s 8 9; a 10 99", with: []setting{head("a")}}
	options := Decide(s.facts()).Options
	require.Equal(t, hour(-4), options[0].SeenAt)
	require.Equal(t, hour(10), options[1].SeenAt)
}

func TestGapsCoverPastCutoffsWithoutCloseFetches(t *testing.T) {
	f := story{fetches: "s -9 10; s 30 31", with: []setting{readAt(40)}}.facts()
	require.Equal(t, []Gap{{Period: f.Periods[1], From: hour(10), To: hour(30)}}, Gaps(f.Evidence, f.Periods))
	f.Fetches = nil
	require.Empty(t, Gaps(f.Evidence, f.Periods))
}

// stories has a row for each rule.
var stories = []story{
	// Commit dates.
	{rule: "the last commit of each period counts", commits: "a -9; b -5; c 5; d 9; e 30", want: "b@-5 d@9 e@30"},
	{rule: "a commit at the cutoff meets it", commits: "a 0; b 24", want: "a@0 b@24"},
	{rule: "work on other labs doesn't change the date", commits: "a -9; b -5 files=a", want: "b@-9"},
	{rule: "work after the closing time is ignored", commits: "a -5; b 60; c 70 files=b", want: "a@-5; ignores b@60"},
	{rule: "work that already counted isn't called ignored", commits: "a -5; b 5; c 60 files=a", want: "a@-5 b@5"},
	{rule: "stubs aren't called ignored", commits: "a -5; b 60 files=none", want: "a@-5"},
	{rule: "a commit after the closing time explains the zero", commits: "a 60 on=", want: "a@60; ignores a@60"},
	{rule: "an empty repository has no options", fetches: "_ -50 99", with: []setting{empty}, want: ""},

	// Fetches.
	{
		rule:    "close fetches give up to three commits",
		commits: "a -9; b -0.5; c 0.5",
		fetches: "a -8 -1; c 1 99",
		want:    "a@-9 b@-0.5 c@0",
	},
	{rule: "150 minutes is close", commits: "a 1", fetches: "s -50 -1; a 1.5 99", want: "s@-90 a@0"},
	{rule: "a longer gap leaves it to the dates", commits: "a 1", fetches: "s -50 -1; a 1.75 99", want: "s@-90 a@1"},
	{
		rule:    "a fetch that lacked a commit overrules its date",
		commits: "a -5",
		fetches: "s -50 29; a 30 99",
		want:    "s@-90 a@30",
	},
	{
		rule:    "after a gap, the last fetch that lacked it gives the time",
		commits: "a -5",
		fetches: "s -50 10; a 30 99",
		want:    "s@-90 a@10",
	},
	{rule: "a fetch that had a commit overrules its date", commits: "a 900", fetches: "s -50 -6; a -5 99", want: "a@-5"},
	{rule: "an empty repository is evidence too", commits: "a -5 on=", fetches: "_ -50 9; a 10 99", want: "a@10"},
	{
		rule:    "files that come back belong to the later period",
		commits: "a -9; b -5",
		fetches: "a -8 -6; b -5 9; a 10 99",
		with:    []setting{head("a")},
		want:    "b@-5 a@0+",
	},
	{
		rule:    "a commit that was pulled by hand came after the last fetch",
		commits: "a -5",
		fetches: "s -50 10",
		with:    []setting{pulledAt(99)},
		want:    "s@-90 a@10",
	},
	{
		rule:    "a commit that needed a pull wasn't pushed on its own",
		commits: "a -9; b -5 on=s; m 10 on=b,a",
		fetches: "a -8 -7; m 20 99",
		want:    "a@-9 m@10",
	},
	{
		rule:    "before the deadline, the clone decides",
		commits: "a -9; b -8",
		fetches: "b -7 -6",
		with:    []setting{head("a"), readAt(-5)},
		want:    "a@-9",
	},
	{
		rule:     "a commit arrives when a fetch has it, not when a grading does",
		commits:  "a -5",
		fetches:  "s -50 -3; s 5 9; a 10 99",
		gradings: "a -4 -4",
		want:     "s@-90 a@10; rewritten a: a@-4",
	},

	// Fetches that stop.
	{rule: "no fetch since the deadline", commits: "a -9", fetches: "a -8 -1", want: "a@-9; unfetched @-1"},
	{
		rule:    "neither a pull nor a listed time lifts the hold for the deadline",
		commits: "a -9",
		fetches: "a -8 -1",
		with:    []setting{newest, handedIn(-9), pulledAt(99)},
		want:    "a@-9; unfetched @-1",
	},
	{rule: "the deadline hasn't passed", commits: "a -9", fetches: "a -8 -7", with: []setting{readAt(-1)}, want: "a@-9"},
	{
		rule:    "no fetch since a late day ended",
		commits: "a -9",
		fetches: "a -8 10",
		with:    []setting{readAt(25)},
		want:    "a@-9; unfetched @10",
	},
	{rule: "the late day hasn't ended", commits: "a -9", fetches: "a -8 10", with: []setting{readAt(23)}, want: "a@-9"},
	{rule: "an empty repository can miss a cutoff", fetches: "_ -50 10", with: []setting{empty}, want: "; unfetched @10"},
	{
		rule:    "a fetch after the closing time is enough",
		commits: "a -9",
		fetches: "a -8 49",
		with:    []setting{classFetchedAt(99)},
		want:    "a@-9",
	},
	{
		rule:    "a pull since the cutoff counts as a fetch",
		commits: "a -9",
		fetches: "a -8 10",
		with:    []setting{pulledAt(49)},
		want:    "a@-9",
	},
	{
		rule:    "a pull before the cutoff doesn't",
		commits: "a -9",
		fetches: "a -8 10",
		with:    []setting{pulledAt(30)},
		want:    "a@-9; unfetched @30",
	},
	{
		rule:    "a listed time needs no later fetch",
		commits: "a -9",
		fetches: "a -8 10",
		with:    []setting{newest, handedIn(-2)},
		want:    "a@-2",
	},
	{
		rule:    "a forced commit needs no fetch",
		commits: "a -9",
		fetches: "a -8 -1",
		with:    []setting{forced("a")},
		want:    "a@-9",
	},
	{
		rule:    "without a closing time, a day behind the class is too long",
		commits: "a -9",
		fetches: "a -8 50",
		with:    []setting{neverCloses, classFetchedAt(74)},
		want:    "a@-9; unfetched @50",
	},
	{
		rule:    "less than a day behind is fine",
		commits: "a -9",
		fetches: "a -8 50",
		with:    []setting{neverCloses, classFetchedAt(73)},
		want:    "a@-9",
	},

	// Incomplete clones.
	{rule: "an unreadable history is in doubt", commits: "a -9", with: []setting{unreadable}, want: "a@-9; unsearched a"},
	{
		rule:    "an unreadable history may hide work newer than a forced commit",
		commits: "a -9",
		with:    []setting{forced("a"), unreadable},
		want:    "a@-9; unsearched a",
	},
	{
		rule:    "the newest commit needs no history",
		commits: "a -9",
		fetches: "a -8 99",
		with:    []setting{newest, unreadable},
		want:    "a@-9",
	},
	{
		rule:    "fetched commits weren't merged",
		commits: "a -9",
		with:    []setting{newest, notMerged},
		want:    "a@-9; unmerged origin/main",
	},
	{rule: "a shallow clone lacks the on-time commit", commits: "a 5 on= cut=yes; b 6", want: "b@6; shallow a"},
	{rule: "a shallow clone has the on-time commit", commits: "a -5 on= cut=yes", want: "a@-5"},
	{
		rule:    "a fetched commit that could count has vanished",
		commits: "a 5",
		fetches: "x -9 4; a 5 99",
		want:    "s@-90 a@5; unsearched x",
	},
	{
		rule:    "the last fetched commit has vanished",
		commits: "a -9",
		fetches: "a -9 -8; x -7 99",
		want:    "a@-9; unsearched x",
	},
	{rule: "a vanished commit was replaced in time", commits: "a -5", fetches: "x -9 -6; a -5 99", want: "a@-5"},
	{
		rule:    "a commit with the same files replaces a vanished one",
		commits: "a 5",
		fetches: "x -9 4 files=a; a 5 99",
		want:    "a@-9",
	},

	// Repositories that move.
	{rule: "the URL changes", commits: "a -5", fetches: "s -50 9; a 10 99 url=new", want: "s@-90 a@10; moved URL: a@-5"},
	{
		rule:    "the default branch changes",
		commits: "a -5",
		fetches: "s -50 9; a 10 99 branch=work",
		want:    "s@-90 a@10; moved default branch: a@-5",
	},
	{
		rule:    "a move with the same commit is a rename",
		commits: "a -5",
		fetches: "s -50 9; a 10 60; a 61 99 url=new branch=work",
		want:    "s@-90 a@10",
	},
	{
		rule:    "an empty repository has no default branch to change",
		commits: "a -5 on=",
		fetches: "_ -50 9 branch=; a 10 99",
		want:    "a@10",
	},
	{
		rule:    "emptying a repository is no move",
		commits: "a -5",
		fetches: "s -50 5; _ 6 9 branch=; a 10 99",
		want:    "s@-90 a@10",
	},
	{
		rule:    "a move before the deadline changes nothing",
		commits: "a -5",
		fetches: "s -50 -6; a -5 99 url=new",
		want:    "a@-5",
	},

	// Impossible dates.
	{rule: "a commit is older than its parent", commits: "a 5; b -5", want: "b@-5; backdated b: s@-90 b@5"},
	{rule: "a commit is older than its author date", commits: "a -5 written=5", want: "a@-5; redated a: s@-90 a@5"},
	{rule: "the only commit is older than its author date", commits: "a -5 on= written=5", want: "a@-5; redated a: a@5"},
	{
		rule:    "a commit is from the future",
		commits: "a 900",
		with:    []setting{readAt(10)},
		want:    "s@-90 a@10; future a: a@-90",
	},
	{rule: "a grading shows that a commit existed", commits: "a 900", gradings: "a -5 -5", want: "a@-5"},
	{
		rule:    "the only commit is from the future",
		commits: "a 900 on=",
		with:    []setting{readAt(10)},
		want:    "a@10; future a: a@0",
	},

	// Earlier gradings.
	{rule: "a grading lacked a commit", commits: "a -5", gradings: "s 10 10", want: "a@-5; appeared a: s@-90 a@0+"},
	{
		rule:     "a grading had a commit that has left",
		commits:  "a -9; b -5 on=s",
		gradings: "a 10 10",
		want:     "b@-5; rewritten a: a@-9 b@0+",
	},
	{
		rule:     "the branch was reset since a grading",
		commits:  "a -9; b -5",
		gradings: "b 10 10",
		with:     []setting{head("a")},
		want:     "a@-9; rewritten b: b@-5",
	},
	{
		rule:     "accepted work stays on time after a rebase",
		commits:  "a -5; b 30 on=s files=a",
		gradings: "a 10 10",
		with:     []setting{accepted("a", -5)},
		want:     "a@-5 s@0+ b@30; rewritten a: a@-5 b@30",
	},
	{
		rule:     "accepted work stays on time if no other commit is",
		commits:  "a -5; b 20 on= files=a",
		gradings: "a 10 10",
		with:     []setting{accepted("a", -5)},
		want:     "a@-5 b@20",
	},
	{
		rule:     "accepted work stays on time after a pull",
		commits:  "a -9; b -5 on=s; m 20 on=b,a",
		gradings: "a 10 10",
		with:     []setting{accepted("a", -9)},
		want:     "a@-9 m@20; elsewhere b: a@-9 m@20 b@-5",
	},
	{
		rule:     "on-time work that builds on accepted work replaces it",
		commits:  "a -9; b -9",
		gradings: "a -8 -8",
		with:     []setting{accepted("a", -9)},
		want:     "b@-9",
	},
	{
		rule:     "newer on-time work replaces accepted work by force",
		commits:  "a -9; b -5 on=s",
		gradings: "a -8 -8",
		with:     []setting{accepted("a", -9)},
		want:     "b@-5",
	},
	{
		rule:    "accepted work may have been withdrawn in time",
		commits: "a -9; b -8",
		with:    []setting{accepted("b", -8), head("a")},
		want:    "a@-9 b@-8",
	},
	{
		rule:     "work that was still there after the deadline wasn't withdrawn",
		commits:  "a -9; b -8",
		gradings: "b 10 10",
		with:     []setting{accepted("b", -8), head("a")},
		want:     "b@-8 a@0+; rewritten b: b@-8",
	},
	{
		rule:    "a shorter grace period cancels the acceptance",
		commits: "a 1",
		with:    []setting{accepted("a", 1)},
		want:    "s@-90 a@1",
	},
	{
		rule:    "accepted work that has vanished can't count",
		commits: "a -5",
		with:    []setting{accepted("x", -9)},
		want:    "a@-5",
	},
	{
		rule:    "a fetch shows that accepted work came late",
		commits: "a -5",
		fetches: "s 5 9; a 10 99",
		with:    []setting{accepted("a", -5)},
		want:    "s@-90 a@10",
	},
	{
		rule:    "a fetch shows that accepted work left in time",
		commits: "a -9; b -8",
		fetches: "b -8 -7; a -6 -5; a 10 99",
		with:    []setting{accepted("b", -8), head("a")},
		want:    "a@-9",
	},
	{
		rule:    "a stored doubt lasts while the commit stays or stays away",
		commits: "a -5",
		with:    []setting{stored(Appeared, "a"), stored(Rewritten, "x")},
		want:    "a@-5; appeared a; rewritten x",
	},
	{
		rule:    "a stored doubt ends when the commit leaves or returns",
		commits: "a -5",
		with:    []setting{stored(Appeared, "x"), stored(Rewritten, "a")},
		want:    "a@-5",
	},
	{
		rule:     "a grading had the only on-time commit",
		commits:  "a -9 on=; b 5 on=; m 6 on=b,a",
		gradings: "a -8 -8",
		want:     "m@6; rewritten a: a@-9 m@6; elsewhere a: m@6 a@-9",
	},
	{
		rule:     "a grading found an empty repository",
		commits:  "a -5 on=",
		gradings: "_ 10 10",
		want:     "a@-5; appeared a: a@0+",
	},
	{
		rule:     "a grading shows that a second parent was the tip",
		commits:  "a -9; b 5 on=s; m 6 on=b,a",
		gradings: "a -8 -8",
		want:     "s@-90 m@6; rewritten a: a@-9 m@6; elsewhere a: s@-90 m@6 a@-9",
	},
	{
		rule:    "accepted work survives a backdated forced push",
		commits: "a -9; b -20 on=s",
		fetches: "a -8 -7; b 10 99",
		with:    []setting{accepted("a", -9)},
		want:    "b@-7 a@-9",
	},
	{
		rule:    "newer on-time work may follow a rebase of accepted work",
		commits: "a -9; b -8 on=s files=a; c -5",
		with:    []setting{accepted("a", -9)},
		want:    "c@-5",
	},
	{
		rule:     "only a late grading that had the work shows that it stayed",
		commits:  "a -9; b -8",
		gradings: "b -7 -7; a -6 10",
		with:     []setting{accepted("b", -8), head("a")},
		want:     "a@-9 b@-8",
	},
	{
		rule:    "accepted work that is still in the history wasn't withdrawn",
		commits: "a -9; b 5 on=s files=a",
		with:    []setting{accepted("a", -9)},
		want:    "a@-9 b@5",
	},

	// Hidden work.
	{
		rule:    "on-time work was merged late",
		commits: "a -9; b -5; m 10 on=s,b files=b",
		want:    "s@-90 m@10; elsewhere b: s@-90 m@10 b@-5",
	},
	{rule: "on-time work was rebased late", commits: "a 10 written=-5", want: "s@-90 a@10; redated a: s@-90 a@10 a@-5"},
	{
		rule:    "close fetches rule out hidden work",
		commits: "a -5; m 0.5 on=s,a",
		fetches: "s -50 -1; m 1 99",
		want:    "s@-90 m@0",
	},
	{
		rule:    "a merged commit without work hides nothing",
		commits: "a -9; b -5 files=a; c -4 on=a; m 10 on=c,b",
		want:    "c@-4 m@10",
	},
	{
		rule:    "a merge that restores stubs may be a course update",
		commits: "a -5; u 5 on=s files=none; m 10 on=a,u files=none",
		want:    "a@-5 m@10; reset m: a@-5 m@10 m@0",
	},
	{
		rule:    "a rebase that restores stubs may be one too",
		commits: "a -5; b 4 files=a; c 10 written=5 files=none",
		want:    "a@-5 c@10; reset c: a@-5 c@10 c@0",
	},
	{rule: "an ordinary commit that restores stubs is late work", commits: "a -5; b 10 files=none", want: "a@-5 b@10"},
	{
		rule:    "a push was forced during a gap",
		commits: "a -9; b -5 on=s",
		fetches: "a -8 -7; b 10 99",
		want:    "b@-5; rewritten a: b@-5 a@-9",
	},
	{
		rule:    "the branch was reset during a gap",
		commits: "a -9; b -8",
		fetches: "b -8 -7; a 10 99",
		with:    []setting{head("a")},
		want:    "b@-8 a@0+; rewritten a: b@-8 a@0+ a@-9",
	},
	{
		rule:    "an ordinary push during a gap hides nothing",
		commits: "a -9; b -5",
		fetches: "a -8 -7; b 10 99",
		want:    "b@-5",
	},
	{
		rule:    "work that arrived after a gap wasn't hidden in it",
		commits: "a -5; b -4",
		fetches: "s -50 -7; a 10 11; b 12 99",
		want:    "a@-5 b@12",
	},
	{
		rule:    "work that was pulled by hand may have been rebased",
		commits: "a 30 written=20",
		fetches: "s -50 10",
		with:    []setting{pulledAt(99)},
		want:    "s@-90 a@30; redated a: s@-90 a@30 a@20",
	},

	// Other branches.
	{
		rule:    "a branch may have been the default branch",
		commits: "a 5 branch=side",
		want:    "s@-90; elsewhere a: s@-90 a@5; branch side",
	},
	{
		rule:    "fetches show that it wasn't",
		commits: "a -5 branch=side",
		fetches: "s -50 99",
		want:    "s@-90; wrong branch a: s@-90 a@-5; branch side",
	},
	{
		rule:    "so does the last fetch, if nothing is newer",
		commits: "a -9 branch=side",
		fetches: "s -50 -6",
		with:    []setting{readAt(-5)},
		want:    "s@-90; wrong branch a: s@-90 a@-9; branch side",
	},
	{
		rule:    "the server's default branch is never the wrong branch",
		commits: "a -5 branch=main",
		fetches: "s -50 99",
		want:    "s@-90; elsewhere a: s@-90 a@-5",
	},
	{
		rule:    "a branch was squashed and superseded in time",
		commits: "a -9 branch=side; b -8 on=s files=a; c -5",
		want:    "c@-5",
	},
	{
		rule:    "a branch was squashed late",
		commits: "a -9 branch=side; b 10 on=s files=a",
		want:    "s@-90 b@10; elsewhere a: s@-90 b@10 a@-9",
	},
	{
		rule:    "fetches show that it was squashed late",
		commits: "a -9 branch=side; b 10 on=s files=a",
		fetches: "s -50 9; b 10 99",
		want:    "s@-90 b@10",
	},
	{
		rule:    "a branch from the future may be as old as its parent",
		commits: "a 900 branch=side",
		want:    "s@-90; elsewhere a: s@-90 a@0; branch side",
	},
	{rule: "a branch from after the closing time can't count", commits: "a 60 branch=side", want: "s@-90; branch side"},
	{rule: "a branch without work isn't named", commits: "a -9 on=; b -5 files=none branch=side", want: "a@-9"},
	{
		rule:    "a branch may have been the default branch during a gap",
		commits: "a -5 branch=side",
		fetches: "s -50 -7; s 10 99",
		want:    "s@-90; elsewhere a: s@-90 a@-5; branch side",
	},
	{
		rule:    "a branch isn't named for another branch's work",
		commits: "a -9 on=; b -8 files=none branch=old; c 60 on=a branch=new",
		want:    "a@-9; branch new",
	},

	// The newest commit.
	{rule: "it is dated by its last change", commits: "a 5; b 30 files=a", with: []setting{newest}, want: "b@5"},
	{rule: "deleting a file is a change", commits: "a -5 files=a+x; b 10 files=a", with: []setting{newest}, want: "b@10"},
	{
		rule:    "adding a file and deleting it again isn't",
		commits: "a -5; b 5 files=a+x; c 10 files=a",
		with:    []setting{newest},
		want:    "c@-5",
	},
	{
		rule:    "a late stub may be a course update or erase work",
		commits: "a -5; b 10 files=none",
		with:    []setting{newest},
		want:    "b@-90; reset b: b@10; erased a: b@-90 a@-5",
	},
	{rule: "an on-time stub is neither", commits: "a -9; b -5 files=none", with: []setting{newest}, want: "b@-90"},
	{
		rule:    "it may have been rebased",
		commits: "a 10 written=-5",
		with:    []setting{newest},
		want:    "a@10; redated a: a@-5",
	},
	{
		rule:    "its author date may be the true one",
		commits: "a -5 written=10",
		with:    []setting{newest},
		want:    "a@-5; redated a: a@10",
	},
	{rule: "it may be backdated", commits: "a 10; b -5", with: []setting{newest}, want: "b@-5; backdated b: b@10"},
	{
		rule:    "it may merge finished work",
		commits: "a -5; m 10 on=s,a files=a",
		with:    []setting{newest},
		want:    "m@10; merged m: m@-5",
	},
	{
		rule:    "it may only combine earlier work",
		commits: "a -9; b -5 on=s; m 10 on=a,b",
		with:    []setting{newest},
		want:    "m@10; merged m: m@-5",
	},
	{
		rule:    "it may be older than a shallow clone shows",
		commits: "a 10 on= cut=yes",
		with:    []setting{newest},
		want:    "a@10; shallow a: a@0",
	},
	{rule: "it may be from the future", commits: "a 900", with: []setting{newest}, want: "a@100; future a: a@0"},
	{
		rule:    "a fetch that lacked it overrules its date",
		commits: "a -5",
		fetches: "s -50 9; a 10 99",
		with:    []setting{newest},
		want:    "a@10",
	},
	{
		rule:    "the first fetch after a cutoff decides",
		commits: "a 0.5",
		fetches: "s -50 -1; a 1 99",
		with:    []setting{newest},
		want:    "a@0",
	},
	{rule: "a distant fetch doesn't", commits: "a 5", fetches: "s -50 -1; a 10 99", with: []setting{newest}, want: "a@5"},
	{
		rule:    "it was pulled after the last fetch",
		commits: "a -5",
		fetches: "s -50 10",
		with:    []setting{newest, pulledAt(99)},
		want:    "a@10",
	},
	{
		rule:    "the work may be on another branch",
		commits: "a -5 branch=side",
		fetches: "s -50 99",
		with:    []setting{newest},
		want:    "s@-90; wrong branch a: s@-90 a@-5; branch side",
	},
	{
		rule:    "that is so even without fetches",
		commits: "a -5 branch=side",
		with:    []setting{newest},
		want:    "s@-90; wrong branch a: s@-90 a@-5; branch side",
	},
	{
		rule:    "a forced push has replaced the work with stubs",
		commits: "a -5",
		fetches: "a -5 9; s 10 99",
		with:    []setting{newest, head("s")},
		want:    "s@-90; rewritten a: s@-90 a@-5",
	},
	{
		rule:    "a forced push has replaced it with other work",
		commits: "a -5; b 10 on=s",
		fetches: "a -5 9; b 10 99",
		with:    []setting{newest},
		want:    "b@10",
	},
	{rule: "the fetches may have begun after the deadline", fetches: "s 10 99", with: []setting{newest}, want: "s@-90"},
	{
		rule:    "later commits keep the doubt about a rebase",
		commits: "a 10 written=-5; b 30 files=a",
		with:    []setting{newest},
		want:    "b@10; redated a: b@-5",
	},
	{
		rule:    "so does a merge",
		commits: "a 10 written=-5; m 11 on=s,a files=a",
		with:    []setting{newest},
		want:    "m@11; redated m: m@-5",
	},
	{
		rule:    "a merge is no older than its newer side",
		commits: "a -5; b -9 on=s; m 10 on=a,b",
		with:    []setting{newest},
		want:    "m@10; merged m: m@-5",
	},
	{rule: "a rebase within one period is harmless", commits: "a 10 written=5", with: []setting{newest}, want: "a@10"},
	{rule: "a late commit isn't called backdated", commits: "a 10; b 5", with: []setting{newest}, want: "b@5"},
	{
		rule:    "a parent that is barely late makes it suspect",
		commits: "a 0.05; b 0",
		with:    []setting{newest},
		want:    "b@0; backdated b: b@0.05",
	},
	{
		rule:    "so does a much newer on-time parent",
		commits: "a -5; b -9",
		with:    []setting{newest},
		want:    "b@-9; backdated b: b@-5",
	},
	{
		rule:    "restoring one stub leaves the other files' date",
		commits: "a -5 files=a+x; b 10 files=none+x",
		with:    []setting{newest},
		want:    "b@-5; reset b: b@10; erased a: b@-5 a@-5",
	},
	{
		rule:    "its history may be unreadable",
		commits: "a 10",
		with:    []setting{newest, unsearched},
		want:    "a@10; unsearched a: a@0",
	},

	// Forced commits.
	{
		rule:    "newer work could count",
		commits: "a -9; b -5; c 5 files=b; d 60",
		with:    []setting{forced("a")},
		want:    "a@-9; newer b: a@-9 b@-5; ignores d@60",
	},
	{rule: "older work can't", commits: "a -9; b -5 on=s branch=side", with: []setting{forced("b")}, want: "b@-5"},
	{
		rule:    "unrelated work is newer by its date",
		commits: "a -5; b -9 on=s branch=side",
		with:    []setting{forced("b")},
		want:    "b@-9; newer a: b@-9 a@-5; ignores a@-5",
	},
	{
		rule:    "with fetches, other branches don't matter",
		commits: "a -9; b -5 branch=side",
		fetches: "a -8 99",
		with:    []setting{forced("a")},
		want:    "a@-9",
	},
	{
		rule:    "the forced commit's own branch does",
		commits: "a -9; b -5 branch=side; c -4 on=s branch=other",
		fetches: "s -50 99",
		with:    []setting{head("s"), forced("a")},
		want:    "a@-9; newer b: a@-9 b@-5",
	},
	{
		rule:    "fetches don't date a commit that was only merged",
		commits: "a -5; m 10 on=s,a files=a",
		fetches: "s -50 9; m 10 99",
		with:    []setting{forced("a")},
		want:    "a@-5",
	},
	{
		rule:    "fetches date a commit on the default branch",
		commits: "a -5",
		fetches: "s -50 9; a 10 99",
		with:    []setting{forced("a")},
		want:    "a@10",
	},
	{
		rule:    "the class's revision may have been pushed as a tag",
		commits: "a -5",
		fetches: "s -50 9; a 10 99",
		with:    []setting{revision("a")},
		want:    "a@10; elsewhere a: a@-5",
	},
	{
		rule:    "the class's revision only names newer work",
		commits: "a -9; b -5",
		with:    []setting{revision("a")},
		want:    "a@-9; ignores b@-5",
	},
	{
		rule:    "a forced commit settles the doubt about erased work",
		commits: "a -5; b 10 files=none",
		with:    []setting{forced("b")},
		want:    "b@-90; reset b: b@10",
	},
	{rule: "newer stubs aren't newer work", commits: "a -5; b 10 files=none", with: []setting{forced("a")}, want: "a@-5"},
	{
		rule:    "without fetches, newer work on any branch matters",
		commits: "a -9; b -5 branch=side",
		with:    []setting{forced("a")},
		want:    "a@-9; newer b: a@-9 b@-5",
	},
	{rule: "an ancestor is never newer", commits: "a 9; b 5 branch=side", with: []setting{forced("b")}, want: "b@5"},
	{
		rule:    "a descendant always is",
		commits: "a -5; b -9",
		with:    []setting{forced("a")},
		want:    "a@-5; newer b: a@-5 b@-9; ignores b@-9",
	},
	{
		rule:    "a commit isn't dated by a fetch that came after its merge",
		commits: "a -5; m 10 on=s,a files=a",
		fetches: "s -50 9; m 10 20; a 21 99",
		with:    []setting{head("a"), forced("a")},
		want:    "a@-5",
	},
}
