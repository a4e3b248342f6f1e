package intake

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAMoodleNameMayBeginWithADot(t *testing.T) {
	l := &listing{members: []string{
		". Wulan_51_assignsubmission_file/raft.go",
		". Sari_52_assignsubmission_file_raft.go",
		"._. Wulan_51_assignsubmission_file",
		".Ada Adler_53_assignsubmission_file_raft.go.swp",
		"__MACOSX/. Wulan_51_assignsubmission_file/._raft.go",
	}}
	l.level()
	e, err := moodleExport(l)
	require.NoError(t, err)
	require.Len(t, e.found, 2)
	require.Equal(t, ". Wulan", e.found[0].Student)
	require.Equal(t, ". Sari", e.found[1].Student)
}
