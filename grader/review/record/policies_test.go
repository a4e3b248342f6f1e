package record

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/marks/settings"
)

var tillTests = []string{"TestSells1A", "TestRefunds1A", "TestSign1B", "TestLights1B"}

// tillWith returns the toy lab that builds on another, with the given course.yaml.
func tillWith(t *testing.T, file string) *marks.Lab {
	course, err := settings.Parse([]byte(file), markstest.Toys(), nil)
	require.NoError(t, err)
	return &course.Apply(markstest.Toys(), nil)[1]
}

// resultsOf returns one run for each of tillTests: p passed, f failed, r raced, ? is undecided, and - is missing.
func resultsOf(letters string) marks.Results {
	results := make(marks.Results)
	for i, letter := range letters {
		var o marks.Outcome
		switch letter {
		case 'f':
			o.Fail(marks.Failure{Cause: marks.CauseViolation})
		case 'r':
			o.Fail(marks.Failure{Cause: marks.CauseRace})
		case '?':
			o.Break("no record")
		case '-':
			continue
		}
		results[tillTests[i]] = []marks.Outcome{o}
	}
	return results
}

// gradeBoth scores Ada's runs on her own files and on the reference, and applies the overrides.
func gradeBoth(lab *marks.Lab, own, ours marks.Results, all []Override) *marks.Grade {
	score := func(on marks.Base, results marks.Results) *marks.Grade {
		g := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil, results, nil)
		g.Base = on
		g.Counts = lab.Counts
		return g
	}
	g := marks.Together(lab.Counts, score(marks.Own, own), score(marks.Reference, ours))
	ApplyOverrides(g, all)
	return g
}

// stored returns a value as a later command would read it from a report.
func stored[T any](t *testing.T, value T) (read T) {
	text, err := json.Marshal(value)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &read))
	return read
}

func TestTheBetterResultIsChosenAfterWaivers(t *testing.T) {
	lab := tillWith(t, "labs: {lab1-till: {graded_on: better, "+
		"tests: {TestSells1A: 4, TestRefunds1A: 3, TestSign1B: 1, TestLights1B: 54}}}")
	waive := Override{Everybody: true, Test: "TestSells1A"}
	leaveOut := Override{Everybody: true, LeftOut: true, Test: "TestSells1A"}
	award := func(test string, points int) Override { return Override{Student: "ada", Test: test, Points: points} }
	for _, tc := range []struct {
		name, own, ours  string
		override         Override
		counts           marks.Base
		points, withheld int
	}{
		{"no decision", "fppp", "pfpp", Override{}, marks.Reference, 59, 0},
		{"a waiver", "fppp", "pfpp", waive, marks.Own, 62, 0},
		{"a left-out test", "fppp", "pfpp", leaveOut, marks.Own, 58, 0},
		{"a tie", "fppp", "pppp", waive, marks.Own, 62, 0},
		{"an override raises the winner", "fppp", "pfpp", award("TestRefunds1A", 2), marks.Reference, 61, 0},
		{"an override doesn't choose", "fppp", "pfpp", award("TestSells1A", 0), marks.Reference, 55, 0},
		{"the other result could win", "fppp", "?fpp", Override{}, marks.Own, 58, 1},
		{"the other result could only tie", "fppp", "f?pp", Override{}, marks.Own, 58, 0},
		{"an override applies to both", "fppp", "?fpp", award("TestSells1A", 4), marks.Own, 62, 0},
		{"an override makes it lose", "fppp", "?fpp", award("TestSells1A", 0), marks.Own, 58, 0},
		{"an override confirms a pass", "fppp", "p?pp", award("TestRefunds1A", 3), marks.Reference, 62, 0},
	} {
		g := gradeBoth(lab, resultsOf(tc.own), resultsOf(tc.ours), nil)
		g.ID = "7"
		g.Choice = &marks.Choice{Candidates: []marks.Candidate{{Scores: choose.ScoresOf(g)}}}
		g = stored(t, g)
		before := stored(t, g)

		ApplyOverrides(g, []Override{tc.override})
		for _, got := range []*marks.Grade{g, g.Choice.Candidates[0].Scores} {
			require.Equal(t, []any{"7", tc.counts, tc.points, tc.withheld},
				[]any{got.ID, got.Base, int(got.Points), got.Withheld}, tc.name)
		}
		ApplyOverrides(g, nil)
		require.Equal(t, before, g, "%s, undone", tc.name)
	}
	require.True(t, gradeBoth(lab, resultsOf("fppp"), resultsOf("p---"), nil).Unfinished(lab))
}

func randomSettings(r *rand.Rand) string {
	pick := func(values ...string) string { return values[r.IntN(len(values))] }
	file := fmt.Sprintf("race_cost: %s\nlabs:\n lab1-till:\n  graded_on: %s\n  parts: {1A: {%s}, 1B: {%s}}\n  tests:\n",
		pick("", "0%", "10%", "100%"), pick("own", "reference", "better", "better"),
		pick("", "points: 3", "points: 50"), pick("", "points: 7", "bonus: true"))
	for _, test := range tillTests {
		file += fmt.Sprintf("   %s: %d\n", test, 1+r.IntN(16))
	}
	return file
}

// withRandomDecision replaces or removes the decision about one test.
func withRandomDecision(r *rand.Rand, lab *marks.Lab, all []Override) []Override {
	test, _ := lab.Test(tillTests[r.IntN(len(tillTests))])
	all = slices.DeleteFunc(slices.Clone(all), func(o Override) bool { return o.Test == test.Name })
	switch r.IntN(4) {
	case 0:
		return append(all, Override{Test: test.Name, Everybody: true, Points: test.Points})
	case 1:
		return append(all, Override{Test: test.Name, Everybody: true, LeftOut: true})
	case 2:
		return append(all, Override{Test: test.Name, Student: "ada", Points: r.IntN(test.Points + 1), Max: test.Points})
	}
	return all
}

func requireBounds(t *testing.T, g *marks.Grade, when string) {
	within := func(points, withheld, most int) {
		require.True(t, points >= 0 && withheld >= 0 && points+withheld <= most,
			"%d points and %d withheld out of %d, %s", points, withheld, most, when)
	}
	g.EachTest(func(ts marks.TestScore) { within(ts.Points, ts.Withheld, ts.Max) })
	most := 0
	for _, part := range g.Parts {
		within(part.Points, part.Withheld, part.Max)
		most += part.Max
	}
	within(int(g.Points), g.Withheld, most)
	within(int(g.Regular()), 0, g.Max)
}

// The staff alternate between making a decision in a stored report and grading again with other settings.
func TestDecisionsSurviveChangesOfSettings(t *testing.T) {
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 0))
		var letters []byte
		for range 2 * len(tillTests) {
			letters = append(letters, "ppffr?"[r.IntN(6)])
		}
		own, ours := resultsOf(string(letters[:len(tillTests)])), resultsOf(string(letters[len(tillTests):]))
		lab := tillWith(t, randomSettings(r))
		g := gradeBoth(lab, own, ours, nil)
		var all []Override
		for step := range 5 {
			when := fmt.Sprintf("seed %d, step %d", seed, step)
			all = stored(t, withRandomDecision(r, lab, all))
			decided, decidedIn := stored(t, g), lab
			ApplyOverrides(decided, all)
			requireBounds(t, decided, when)

			lab = tillWith(t, randomSettings(r))
			g = gradeBoth(lab, own, ours, all)
			requireBounds(t, g, when)
			requireBounds(t, g.Other, when)

			ownPassing, oursPassing := maps.Clone(own), maps.Clone(ours)
			var withoutWaivers []Override
			for _, o := range all {
				if o.Everybody && !o.LeftOut {
					ownPassing[o.Test] = []marks.Outcome{{}}
					oursPassing[o.Test] = []marks.Outcome{{}}
				} else {
					withoutWaivers = append(withoutWaivers, o)
				}
			}
			passing := gradeBoth(lab, ownPassing, oursPassing, withoutWaivers)
			require.Equal(t, passing.Points, g.Points, "a waiver is as good as a pass, %s", when)

			restored := gradeBoth(decidedIn, own, ours, all)
			require.Equal(t, decided, stored(t, restored), "with the earlier settings, %s", when)
		}
	}
}
