package ci

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEachCommitGetsAnotherSample(t *testing.T) {
	const mutants = 400
	sampleOf := func(commit string) (sample []int) {
		t.Setenv(sampleVariable, commit)
		for i := range mutants {
			if InSample(fmt.Sprint("R", i)) {
				sample = append(sample, i)
			}
		}
		return sample
	}
	require.Len(t, sampleOf(""), mutants)
	require.Equal(t, sampleOf("8fed941e"), sampleOf("8fed941e"))
	checked := make(map[int]bool)
	for commit := range 40 {
		sample := sampleOf(fmt.Sprint(commit))
		require.InDelta(t, mutants/4, len(sample), mutants/10)
		for _, i := range sample {
			checked[i] = true
		}
	}
	require.Len(t, checked, mutants)
}
