package quiz

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/why"
)

// namesOf returns a name for each statement, which stays the same if other lines of the program change. So the
// student's answers remain.
func namesOf(p *why.Program) map[int]string {
	names, times := make(map[int]string), make(map[string]int)
	for _, st := range p.Statements {
		name := st.Function + ": " + st.Text
		times[name]++
		if times[name] > 1 {
			name += fmt.Sprintf(" (%d)", times[name])
		}
		names[st.Number] = name
	}
	return names
}

// Adopt imports the student's answers from a file of an earlier version, which names statements by their places, and
// removes the file.
func Adopt(path string, p *why.Program, results *why.Results) error {
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return fmt.Errorf("cannot read the earlier answers: %w", err)
	}
	var earlier struct {
		Right map[string]bool `json:"right"`
	}
	if json.Unmarshal(text, &earlier) == nil {
		names, places := namesOf(p), make(map[string]string)
		for _, st := range p.Statements {
			places[st.Place()] = names[st.Number]
		}
		for id, right := range earlier.Right {
			words := strings.Split(id, " ")
			for i, word := range words {
				words[i] = cmp.Or(places[word], word)
			}
			results.Answered(strings.Join(words, " "), right)
		}
	}
	if err := results.Save(); err != nil {
		return err
	}
	return files.RemoveAll(path)
}
