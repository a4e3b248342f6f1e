package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/cluster/journal"
	"distlabs/labrpc/files"
)

// saved is what remains of a cluster besides the data of its nodes.
type saved struct {
	Nodes   int // in each service
	Groups  int `json:",omitempty"`
	Clients int // how many have joined
}

const savedName = "cluster.json"

// readSaved returns what an earlier cluster has saved in dir, or the zero value.
func readSaved(dir string) (s saved, err error) {
	text, err := os.ReadFile(filepath.Join(dir, savedName))
	if errors.Is(err, os.ErrNotExist) {
		return s, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	if err != nil {
		return s, fmt.Errorf("cannot read the previous cluster's data: %w; use -fresh to delete it", err)
	}
	return s, nil
}

// write is durable when it returns: two clients with the same number would use the same ids, and a server would take
// a new command for a repeated one.
func (s saved) write(dir string) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return journal.WriteFile(filepath.Join(dir, savedName), text)
}

// clean removes the programs of earlier clusters except the last, and with data, also the data of the nodes.
func clean(dir string, data bool) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	old, _ := programs(dir) // ReadDir has returned the error
	if len(old) > 0 {
		old = old[:len(old)-1]
	}
	for _, e := range entries {
		name := e.Name()
		if strings.HasPrefix(name, partPrefix) || slices.Contains(old, filepath.Join(dir, name)) ||
			data && (name == savedName || strings.HasPrefix(name, "node")) {
			err = errors.Join(err, files.RemoveAll(filepath.Join(dir, name)))
		}
	}
	return err
}
