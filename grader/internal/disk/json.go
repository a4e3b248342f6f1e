package disk

import (
	"encoding/json"
	"fmt"
	"os"
)

// ReadJSON decodes the JSON in a file into v.
func ReadJSON(file string, v any) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("read %s: %w", file, err)
	}
	if err := json.Unmarshal(text, v); err != nil {
		return &DamageError{Path: file, Cause: err}
	}
	return nil
}

// WriteJSON writes v to a file as JSON, with the guarantees of [Replace].
func WriteJSON(file string, v any) error {
	text, err := json.MarshalIndent(v, "", "\t")
	if err != nil {
		return err
	}
	return Replace(file, FileMode, Text(append(text, '\n')))
}
