package settings

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/internal/disk"
)

// SaltFile is the path of the secret salt in the folder of the course. It is never committed, installed or released.
const SaltFile = "grader/course.salt"

// SaltVariable is the environment variable that overrides SaltFile.
const SaltVariable = "GRADER_SALT"

// DefaultSalt is the salt of a course without a SaltFile. It is public, so anyone can compute the seeds.
const DefaultSalt = "distlabs"

// NewSalt returns the contents of a new SaltFile.
func NewSalt() []byte { return []byte(rand.Text() + "\n") }

// ReadSalt returns the salt of the course in a folder, or "" if there is no such file.
func ReadSalt(root string) (string, error) {
	path := filepath.Join(root, SaltFile)
	text, err := os.ReadFile(path)
	if disk.Missing(err) {
		return "", nil
	}
	if err != nil {
		return "", fmt.Errorf("read the salt: %w", err)
	}
	salt := strings.TrimSpace(string(disk.DecodeAny(disk.MarkStored(text))))
	if salt == "" {
		return "", fmt.Errorf("%s is empty: restore it, or remove it and generate a new salt with grader init", path)
	}
	return salt, nil
}
