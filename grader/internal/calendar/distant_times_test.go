package calendar

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLengthsDoNotOverflow(t *testing.T) {
	for _, length := range []string{"9999 weeks 9999 weeks", strings.Repeat("9999 hours ", 600)} {
		_, err := ParseLength(length)
		require.Error(t, err)
	}
}
