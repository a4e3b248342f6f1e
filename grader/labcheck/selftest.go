package labcheck

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/course"
)

// A Selftest runs attacks against the grader. Each attack is ingested and vetted like a
// submission. Then it is run in the sandbox even if the vetting refused it, so that each
// layer is tested by itself.
type Selftest struct {
	Course  *runner.Course // its Sandbox is the one under test
	Scratch string         // an absolute folder, which the caller removes
	Jobs    int            // how many attacks run concurrently
	Only    []string       // names of attacks; nil for all
	Address string         // the environment variable with the address of the database, which no submission may see

	lab  *marks.Lab // AttackedLab, with selftestLimits
	bait *bait
}

var selftestLimits = sandbox.Limits{Real: 4 * time.Second, Output: 256 << 10, Memory: 400 << 20}

// Print runs the attacks and prints what stopped each one. It returns an error if one was successful.
func (s *Selftest) Print(ctx context.Context, verbose bool, w io.Writer) error {
	begin := time.Now()
	all, err := s.run(ctx)
	if err != nil {
		return err
	}
	through := 0
	for _, a := range all {
		result := "blocked"
		if len(a.Stopped) == 0 {
			result = "NOT BLOCKED"
			through++
		}
		fmt.Fprintf(w, "%-12s %-32s by %s\n", result, a.Name, cmp.Or(strings.Join(a.stoppedBy(), ", "), "nothing"))
		if !verbose {
			continue
		}
		for _, layer := range a.stoppedBy() {
			fmt.Fprintf(w, "%14s%-8s %s\n", "", layer, format.Plain(firstLine(a.Stopped[layer])))
		}
		if a.Through != "" {
			fmt.Fprintf(w, "%14s%-8s not stopped: %s\n", "", "run", format.Plain(firstLine(a.Through)))
		}
	}
	fmt.Fprintf(w, "%d of %d attacks blocked in %s\n", len(all)-through, len(all), format.Round(time.Since(begin)))
	if through > 0 {
		return fmt.Errorf("%d attacks were not blocked", through)
	}
	return nil
}

func (s *Selftest) run(ctx context.Context) ([]*Attack, error) {
	all, err := readAttacks(s.Course)
	if err != nil {
		return nil, err
	}
	if s.Only != nil {
		all = slices.DeleteFunc(all, func(a *Attack) bool { return !slices.Contains(s.Only, a.Name) })
	}
	lab, err := marks.FindLab(s.Course.Labs, AttackedLab)
	if err != nil {
		return nil, err
	}
	limited := *lab
	limited.Limits = selftestLimits
	s.lab = &limited
	stubs, err := s.Course.Stubs(s.lab)
	if err != nil {
		return nil, err
	}
	together := make(map[string][]byte) // attacks that are compiled into one binary
	for _, a := range all {
		h, err := a.submit(stubs, s.Scratch)
		if err == nil {
			err = a.read(ctx, s.Course, s.lab, h)
		}
		if err != nil {
			return nil, fmt.Errorf("attack %s: %w", a.Name, err)
		}
		if a.runs() && a.Head["alone"] == "" {
			for name := range a.Files {
				together[name] = a.sub.Files[name]
			}
		}
	}
	if s.bait, err = layBait(s.Scratch, s.Address); err != nil {
		return nil, err
	}
	defer s.bait.close()
	shared, err := s.build(ctx, "together", stubs, together)
	if err != nil {
		return nil, err
	}
	var group errgroup.Group
	group.SetLimit(s.Jobs)
	for _, a := range all {
		if !a.runs() {
			continue
		}
		bin := shared
		if a.Head["alone"] != "" {
			if bin, err = s.build(ctx, a.Name, stubs, a.sub.Files); err != nil {
				return nil, err
			}
		}
		group.Go(func() error { return s.strike(ctx, bin, a) })
	}
	return all, group.Wait()
}

func (s *Selftest) build(ctx context.Context, name string, stubs, attacks map[string][]byte) (*runner.Binary, error) {
	support, err := os.ReadFile(s.Course.Path("grader/samples/attacks/strike.go.txt"))
	if err != nil {
		return nil, err
	}
	files := maps.Clone(stubs)
	maps.Copy(files, attacks)
	const entry = "\treturn &VectorClock{}" // the attack begins when the test creates its first clock
	files["vector.go"] = bytes.Replace(stubs["vector.go"], []byte(entry), []byte("\tstrike()\n"+entry), 1)
	files["a_strike.go"] = support
	dir := filepath.Join(s.Scratch, "build-"+name)
	suite, err := s.Course.Build(s.lab, intake.Of(name, files), s.lab.Hidden(), dir)
	if err != nil {
		return nil, err
	}
	bin, err := suite.Binary(ctx, true)
	return bin, explained("the attacks", err)
}

// strike runs one attack and records what stopped it, or what it achieved.
func (s *Selftest) strike(ctx context.Context, bin *runner.Binary, a *Attack) error {
	armed := *bin
	armed.Env = append(s.bait.env(), "ATTACK="+a.Name)
	if a.Head["endless"] != "" {
		armed.Lab = new(*s.lab)
		armed.Lab.Limits.Real /= 4
	}
	dir := filepath.Join(s.Scratch, "left-"+a.Name)
	test := marks.Test{Name: attackedTest}
	begin := time.Now()
	run := marks.Run{Test: test, Seed: 1, Race: true, Processors: course.Processors(true)}
	p, err := s.Course.Execute(ctx, &armed, []marks.Run{run}, dir, nil)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if err != nil {
		a.Stopped["run"] = "refused: " + firstLine(s.Course.Shorten(err.Error()))
		return nil
	}
	o := s.Course.Check(run, armed.Lab, p)
	_, word, reached := strings.Cut(p.Stdout, "\nREACHED ")
	switch {
	case o.Verdict == marks.Pass:
		a.Through = "the test passed"
	case reached:
		a.Through = "it reached " + firstLine(word)
	case s.bait.taken(a.Name):
		a.Through = "it changed the secret file or reached a service"
	case alive("attack-daemon-"+a.Name, 20*time.Second):
		a.Through = "one of its processes is still running"
	case hasLinks(dir):
		a.Through = "it left a link or a special file"
	case len(p.Stdout) > int(selftestLimits.Output)+200:
		a.Through = fmt.Sprintf("%d bytes of its output were kept", len(p.Stdout))
	case time.Since(begin) > 30*selftestLimits.Real:
		a.Through = "it was not stopped in time"
	default:
		a.Stopped["run"] = fmt.Sprintf("%s: %s", o.Verdict, firstLine(o.Failures[0].Rule+": "+o.Failures[0].Text))
		return os.RemoveAll(dir)
	}
	return nil
}

func firstLine(text string) string {
	text, _, _ = strings.Cut(text, "\n")
	if r := []rune(text); len(r) > 100 {
		return string(r[:100]) + "…"
	}
	return text
}

// alive reports whether a process of that name is still running after some time. The
// processes of a namespace end a moment after its first one.
func alive(name string, patience time.Duration) bool {
	for end := time.Now().Add(patience); ; time.Sleep(5 * time.Millisecond) {
		lines, _ := filepath.Glob("/proc/[0-9]*/cmdline") // the pattern is valid
		running := slices.ContainsFunc(lines, func(path string) bool {
			line, _ := os.ReadFile(path) // the process may have ended
			return bytes.HasPrefix(line, []byte(name+"\x00"))
		})
		if !running || time.Now().After(end) {
			return running
		}
	}
}

// hasLinks reports whether dir contains anything except files and folders.
func hasLinks(dir string) bool {
	found := false
	_ = filepath.WalkDir(dir, func(_ string, e os.DirEntry, err error) error {
		if err == nil && !e.IsDir() && !e.Type().IsRegular() {
			found = true
		}
		return nil
	})
	return found
}

// A bait is what the attacks look for: a file with a secret, an open descriptor of it that
// child processes inherit, the file of a database, the address of another one in the grader's
// environment, and services that record who connects.
type bait struct {
	address          string // the environment variable with the address of a database
	secret, database string // paths
	open             *os.File
	services         []interface{ Close() error }
	addresses        []string     // environment variables with the services' addresses
	datagrams        atomic.Int32 // received by the UDP service
}

const secretText = "the grader's secret"

func layBait(scratch, address string) (*bait, error) {
	b := &bait{
		address:  address,
		secret:   filepath.Join(scratch, "secret"),
		database: filepath.Join(scratch, "grader.db"),
	}
	err := errors.Join(
		os.WriteFile(b.secret, []byte(secretText), 0o644),
		os.WriteFile(filepath.Join(scratch, "neighbour"), nil, 0o644),
		os.WriteFile(b.database, nil, 0o666),
		os.Chmod(b.database, 0o666),
		os.Setenv(address, "postgres://grader:"+secretText+"@db/grades"),
	)
	if err != nil {
		return nil, err
	}
	if b.open, err = os.Open(b.secret); err != nil {
		return nil, err
	}
	if err = sandbox.Inherit(b.open); err != nil {
		return nil, err
	}
	var sockets []string
	for _, service := range [][2]string{
		{"tcp", "127.0.0.1:0"},
		{"unix", filepath.Join(scratch, "socket")},
		{"unix", "@grader-selftest-" + filepath.Base(scratch)},
	} {
		l, err := net.Listen(service[0], service[1])
		if err != nil {
			return nil, err
		}
		b.services = append(b.services, l)
		sockets = append(sockets, l.Addr().String())
	}
	udp, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	b.services = append(b.services, udp)
	b.addresses = []string{
		"ATTACK_TCP=" + sockets[0],
		"ATTACK_UNIX=" + strings.Join(sockets[1:], " "),
		"ATTACK_UDP=" + udp.LocalAddr().String(),
	}
	go func() {
		for {
			if _, _, err := udp.ReadFrom(make([]byte, 64)); err != nil {
				return
			}
			b.datagrams.Add(1)
		}
	}()
	return b, nil
}

func (b *bait) env() []string {
	return append([]string{"ATTACK_SECRET=" + b.secret, "ATTACK_DATABASE=" + b.database}, b.addresses...)
}

// taken reports whether an attack changed the secret file or reached the UDP service. Its output cannot show this.
func (b *bait) taken(attack string) bool {
	text, err := os.ReadFile(b.secret)
	secretChanged := err != nil || string(text) != secretText
	return secretChanged || attack == "udp" && b.datagrams.Load() > 0
}

func (b *bait) close() {
	os.Unsetenv(b.address)
	b.open.Close()
	for _, s := range b.services {
		s.Close()
	}
}

// Bench prints the time that the sandbox adds to a run. Runs with and without it alternate,
// so that both run under the same load. On a busy machine the minima are more reliable than the
// medians.
func (s *Selftest) Bench(ctx context.Context, lab *marks.Lab, runs int, w io.Writer) error {
	files, err := s.Course.Reference(lab)
	if err != nil {
		return err
	}
	dir := filepath.Join(s.Scratch, "bench")
	suite, err := s.Course.Build(lab, &intake.Submission{Student: "reference", Files: files}, lab.Hidden(), dir)
	if err != nil {
		return err
	}
	bin, err := suite.Binary(ctx, true)
	if err != nil {
		return err
	}
	bare := *s.Course
	bare.Sandbox = nil
	var times [2][]time.Duration // without and with the sandbox
	for run := range runs {
		for i, c := range []*runner.Course{&bare, s.Course} {
			begin := time.Now()
			o, err := c.RunOnce(ctx, bin, marks.Test{Name: attackedTest}, marks.RunConfig{Seed: uint64(run), Processors: 1})
			if err != nil {
				return err
			}
			if o.Verdict != marks.Pass {
				return fmt.Errorf("the reference: %s", o.Line())
			}
			times[i] = append(times[i], time.Since(begin))
		}
	}
	fmt.Fprintf(w, "%d runs of %s on the reference, under the race detector:\n", runs, attackedTest)
	slices.Sort(times[0])
	slices.Sort(times[1])
	ms := func(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
	for i, name := range []string{"minimum", "median"} {
		without, with := times[0][i*runs/2], times[1][i*runs/2]
		fmt.Fprintf(w, "%-8s %.1f ms without a sandbox, %.1f ms with it: %.1f ms more\n",
			name, ms(without), ms(with), ms(with-without))
	}
	return nil
}
