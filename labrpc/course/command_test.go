package course

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCommandWorksWithTheGoMod(t *testing.T) {
	for text, want := range map[string]string{
		"tool distlabs/labrpc/cmd/lab\r\n":                     "go tool lab",
		"tool (\n\tdistlabs/labrpc/cmd/lab\n\tother/tool\n)\n": "go tool lab",
		"":                                     "go run ./labrpc/cmd/lab",
		"// tool distlabs/labrpc/cmd/lab\n":    "go run ./labrpc/cmd/lab",
		"tool distlabs/labrpc/cmd/lab-debug\n": "go run ./labrpc/cmd/lab",
	} {
		root := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(root, "go.mod"), []byte("module distlabs\n\n"+text), 0o666))
		require.Equal(t, want, Command(filepath.Join(root, "lab1-clocks")), text)
	}
}
