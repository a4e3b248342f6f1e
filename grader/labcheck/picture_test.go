package labcheck

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/tool/testprocess"
)

// covered returns the steps of a run in whose pictures a message covers a node or another message.
const covered = `(async () => {
	const bar = document.querySelector("#bar input[type=range]"), svg = document.querySelector(".stage .drawing > svg"), bad = [];
	const box = (e) => e.getBoundingClientRect();
	for (let k = 0; k <= Number(bar.max); k += Math.ceil(Number(bar.max) / 150)) {
		// A timer would let the browser paint each picture, which takes much longer than the layout.
		const drawn = new Promise((done) => new MutationObserver((_, self) => done(self.disconnect())).observe(svg, {childList: true}));
		bar.value = k;
		bar.dispatchEvent(new Event("input"));
		await drawn;
		const messages = [...document.querySelectorAll(".stage :is(.message, .clock) rect")].map(box);
		const nodes = [...document.querySelectorAll(".stage .place .body")].map(box);
		const meet = (a, b) =>
			Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 &&
			Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
		const into = (m, n) => {
			const x = n.x + n.width / 2, y = n.y + n.height / 2;
			const dx = x - Math.min(m.right, Math.max(m.left, x));
			const dy = y - Math.min(m.bottom, Math.max(m.top, y));
			return Math.hypot(dx, dy) < n.width / 2 - 3;
		};
		const covers = (m, i) => messages.slice(0, i).some((o) => meet(m, o)) || nodes.some((n) => into(m, n));
		if (messages.some(covers)) bad.push(k);
	}
	return bad.join(" ");
})()`

// A run of each lab can be played, and its messages cover neither nodes nor each other.
func TestRunsCanBePlayed(t *testing.T) {
	b := browsertest.Open(t)
	course := theCourse(t)
	program := programOf(t, "lab-debug")
	binaries := make(map[string]string) // by lab
	for _, tc := range []struct{ lab, test, schedule, shows string }{
		{"lab1-clocks", "TestVectorRules1D", "", ".facts tr:nth-child(4)"},
		{"lab1-clocks", "TestTimeNeverRunsBackwards1A", "slow-reply", ".facts td"},
		{"lab2-election", "TestFourHoldsAnElection2B", "", ".crown"},
		{"lab3-chord", "TestSixJoins3C", "", ".link.next"},
		{"lab4-raft", "TestDeposedLeaderForgets4B", "figure-8", ".logs .entry"},
		{"lab5-kvraft", "TestCutOffLeaderReadsNothing5C", "deposed-leader", ".logs .entry.done"},
		{"lab5-kvraft", "TestShardsMove5E", "moved-shard", ".facts td"},
	} {
		lab, err := marks.FindLab(course.Labs, tc.lab)
		require.NoError(t, err)
		if binaries[lab.Dir] == "" {
			reference, err := course.Reference(lab)
			require.NoError(t, err)
			binaries[lab.Dir] = binaryOf(t, course, lab, reference)
		}
		t.Run(tc.test, func(t *testing.T) {
			args := []string{
				"-lab", lab.Dir, "-dir", course.Path(lab.Dir), "-binary", binaries[lab.Dir], "-test", tc.test,
			}
			if tc.schedule != "" {
				args = append(args, "-schedule", course.Path(lab.Dir+"/schedules/"+tc.schedule+".json"))
			}
			debug := exec.CommandContext(t.Context(), program, args...)
			lines, err := debug.StdoutPipe()
			require.NoError(t, err)
			in, err := debug.StdinPipe() // the program ends when it is closed
			require.NoError(t, err)
			defer in.Close()
			require.NoError(t, debug.Start())
			defer debug.Wait()
			defer debug.Process.Kill()
			address := ""
			for in := bufio.NewScanner(lines); address == "" && in.Scan(); {
				address = regexp.MustCompile(`http://\S+|$`).FindString(in.Text())
			}
			page := b.Open(t, address, 1280, 720)
			reducedMotion := []map[string]string{{"name": "prefers-reduced-motion", "value": "reduce"}}
			page.Do("Emulation.setEmulatedMedia", map[string]any{"features": reducedMotion})
			page.Until(`document.documentElement.dataset.ready`)
			require.Empty(t, strings.Fields(page.Eval(covered).(string)))
			require.NotZero(t, page.Count(".stage "+tc.shows))
			require.Empty(t, page.Complaints())
		})
	}
}

// wrongAtViolation lists the states that the picture of a violation shows wrongly. It takes the right ones from the nodes
// that are passed to it, or else from the diagram's trace. The commit index is left out, because the picture doesn't
// draw it, and each observer estimates it differently.
const wrongAtViolation = `(nodes => {
	const data = read(document.getElementById("data").textContent), {run} = runOf(data);
	return run.moments[run.wrong.moment].nodes.flatMap(({down, states}, node) => {
		const last = data.events.findLastIndex(e => e.node === node), right = last < 0 ? new Map() : statesAt(data, last);
		for (const {Key, Value} of nodes[node].states ?? []) right.set(Key, Value);
		return Object.entries(states)
			.filter(([key, value]) => !down && key !== "commit index" && right.has(key) && right.get(key) !== value)
			.map(([key, value]) => [run.names[node], key, value, "instead of", right.get(key)].join(" "));
	}).join("; ");
})(%s)`

// A violation ends a short run in the middle of a step. The last picture must still show what that step has changed.
func TestCostlyThePictureOfAViolationHasTheLastStates(t *testing.T) {
	runnertest.Costly(t)
	b := browsertest.Open(t)
	course := theCourse(t)
	for _, tc := range scheduled {
		lab, err := marks.FindLab(course.Labs, tc.lab)
		require.NoError(t, err)
		mutants := tc.readMutants(t, course, lab)
		binary := binariesOf(t, course, lab, mutants)
		for name, m := range tc.mutants {
			t.Run(name, func(t *testing.T) {
				s, err := simtest.ReadSchedule(course.Path(lab.Dir + "/schedules/" + name + ".json"))
				require.NoError(t, err)
				mutant := mutants[slices.IndexFunc(mutants, func(x recipe.Mutant) bool { return x.Name == m[0] })]
				p := &testprocess.Process{Lab: lab.Dir, Test: s.Test, Binary: binary(mutant).Path, Dir: course.Path(lab.Dir)}
				defer p.Stop()
				failed, err := p.Ask(order.Request{Seed: 1, Steps: s.Steps, Watch: true})
				require.NoError(t, err)
				require.NotNil(t, failed.Failure)
				diagram, err := p.Diagram()
				require.NoError(t, err)
				file := filepath.Join(t.TempDir(), result.ShortFile)
				require.NoError(t, os.WriteFile(file, diagram, 0o666))

				// Without checkers, the same steps run to their end, and show the states that only the test can see.
				steps := append(failed.Steps, explore.Step{Kind: explore.Wait, At: failed.Failure.At})
				whole, err := p.Ask(order.Request{Seed: 1, Steps: steps, Unchecked: true})
				require.NoError(t, err)
				nodes, err := json.Marshal(whole.Nodes)
				require.NoError(t, err)
				page := b.Open(t, browsertest.FileURL(file, ""), 1280, 720)
				require.Empty(t, page.Eval(fmt.Sprintf(wrongAtViolation, nodes)))
				if name == "late-grant" {
					page.Click("#moment")
					page.Keep("two-holders.png")
					require.Equal(t, 2.0, page.Eval(`[...document.querySelectorAll("#picture svg text")]
						.filter(e => e.textContent === "has the lock").length`))
				}
			})
		}
	}
}
