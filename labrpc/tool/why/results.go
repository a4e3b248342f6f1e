package why

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"time"

	"distlabs/labrpc/files"
)

// Results stores what is known about a student's program. All commands for a lab share its file, and may use it at the
// same time. If the program changes, only the student's answers remain.
type Results struct {
	path    string
	program string

	mu      sync.Mutex // protects the fields below
	kept    kept
	pending []func(*kept) // changes that are not in the file yet
}

// kept is the content of the file. What its maps contain is never changed, only replaced.
type kept struct {
	Program     string             `json:"program"` // a hash of everything that the results depend on
	Whole       Whole              `json:"whole"`
	Experiments map[int]Experiment `json:"experiments"` // by the number of the statement
	Right       map[string]bool    `json:"right"`       // by question: whether the student's last answer was right
}

// An Experiment holds what is known about the program without a statement.
type Experiment struct {
	Answer     *Answer     `json:"answer,omitempty"`     // from [Engine.Why]; its diagram is in a file of its own
	Violations *Violations `json:"violations,omitempty"` // from [Engine.Violations]
}

const resultsFile = "results.json"

// abandoned is the age of files that no running command needs.
const abandoned = time.Hour

// OpenResults returns the results in a folder. They are empty unless they are for the same program, which is
// described by a hash.
func OpenResults(folder, program string) (*Results, error) {
	r := &Results{path: filepath.Join(folder, resultsFile), program: program}
	text, err := files.Read(r.path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("cannot read the earlier results: %w", err)
	}
	if r.kept = parseKept(text); r.kept.Program == program {
		return r, nil
	}
	err = r.write(func(k kept) kept {
		if k.Program != program { // otherwise another command has just begun
			k = newKept(program, k.Right)
		}
		r.kept = k
		return k
	})
	if err != nil {
		return nil, err
	}
	return r, removeAbandoned(folder)
}

// ResultsOf returns the results for a test binary, which contains the program. Results that another version of this
// command has stored are discarded.
func ResultsOf(folder, binary string) (*Results, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("cannot read this command's executable: %w", err)
	}
	sum := sha256.New()
	for _, path := range []string{binary, self} {
		f, err := os.Open(path)
		if err != nil {
			return nil, fmt.Errorf("cannot find the earlier results: %w", err)
		}
		_, err = io.Copy(sum, f)
		if err := errors.Join(err, f.Close()); err != nil {
			return nil, fmt.Errorf("cannot find the earlier results: %w", err)
		}
	}
	return OpenResults(folder, fmt.Sprintf("%x", sum.Sum(nil)))
}

func newKept(program string, right map[string]bool) kept {
	if right == nil {
		right = make(map[string]bool)
	}
	return kept{Program: program, Experiments: make(map[int]Experiment), Right: right}
}

// parseKept returns the content of the file, which is empty if it has another form.
func parseKept(text []byte) kept {
	var k kept
	if json.Unmarshal(text, &k) != nil || k.Experiments == nil || k.Right == nil {
		return newKept("", k.Right)
	}
	return k
}

// removeAbandoned removes the diagrams and schedules of earlier programs.
func removeAbandoned(folder string) error {
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && e.IsDir() && time.Since(info.ModTime()) > abandoned {
			os.RemoveAll(filepath.Join(folder, e.Name())) // an error only wastes space
		}
	}
	return err
}

// write changes the file. r.mu must be held, unless r is not shared yet.
func (r *Results) write(change func(kept) kept) error {
	err := files.Update(r.path, func(old []byte) ([]byte, error) { return json.Marshal(change(parseKept(old))) })
	if err != nil {
		return fmt.Errorf("cannot save the results: %w", err)
	}
	return nil
}

// change changes the results. [Results.Save] writes them.
func (r *Results) change(f func(*kept)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f(&r.kept)
	r.pending = append(r.pending, f)
}

// Save writes the changes, and reads the changes of other commands. If another command has begun with a newer version
// of the program, only the student's answers are written.
func (r *Results) Save() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.pending) == 0 {
		return nil
	}
	err := r.write(func(k kept) kept {
		newer := k
		switch k.Program {
		case "": // the file has been removed
			k = r.kept
		case r.program:
		default:
			k = r.kept
			k.Right = newer.Right // the same map
		}
		for _, f := range r.pending {
			f(&k)
		}
		r.kept = k
		if newer.Program == "" || newer.Program == r.program {
			return k
		}
		return newer
	})
	if err == nil {
		r.pending = nil
	}
	return err
}

// Whole returns the result of [Engine.Check], without parts if it is not known.
func (r *Results) Whole() Whole {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.kept.Whole
}

// setWhole adds the result of [Engine.Check].
func (r *Results) setWhole(w Whole) { r.change(func(k *kept) { k.Whole = w }) }

// Experiment returns what is known about the program without a statement.
func (r *Results) Experiment(number int) Experiment {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.kept.Experiments[number]
}

// AddAnswer adds the answer for a statement.
func (r *Results) AddAnswer(a Answer) {
	r.change(func(k *kept) {
		x := k.Experiments[a.Statement.Number]
		if x.Answer == nil || a.rank() <= x.Answer.rank() { // another command may have found a better one
			x.Answer = &a
			k.Experiments[a.Statement.Number] = x
		}
	})
}

// AddViolations adds the violations without a statement.
func (r *Results) AddViolations(number int, v *Violations) {
	r.change(func(k *kept) {
		x := k.Experiments[number]
		x.Violations = v
		k.Experiments[number] = x
	})
}

// Tried returns the number of statements for which there is an experiment.
func (r *Results) Tried() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.kept.Experiments)
}

// Right reports whether the last answer to a question was right.
func (r *Results) Right(question string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.kept.Right[question]
}

// Answered records an answer of the student.
func (r *Results) Answered(question string, right bool) {
	r.change(func(k *kept) { k.Right[question] = right })
}
