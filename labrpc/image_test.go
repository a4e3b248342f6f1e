package labrpc

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// Sharing must not show: every image keeps what was saved, however the caller changes its slice later.
func TestImagesKeepTheirContents(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	buffer := make([]byte, 4*blockSize)
	sizes := []int{0, 1, blockSize - 1, blockSize, blockSize + 1, 2 * blockSize, len(buffer)}
	image := newImage(nil, nil)
	saved := map[*Image][]byte{image: nil}
	for range 200 {
		buffer[random.IntN(len(buffer))]++
		state := buffer[:sizes[random.IntN(len(sizes))]]
		image = image.next(state, nil)
		saved[image] = bytes.Clone(state)
		clear(image.copyState())
	}
	for image, state := range saved {
		require.Equal(t, state, image.State())
		require.Equal(t, trace.HashBytes(state, nil), image.Hash())
	}
}

// A log that grows by one entry per Save must not take quadratic memory.
func TestImagesShareAGrowingLog(t *testing.T) {
	const saves = 1000
	state := []byte{0}
	image := newImage(nil, nil)
	blocks := make(map[*byte]bool)
	for range saves {
		state[0]++ // like the length at the start of an encoded log
		state = append(state, make([]byte, 100)...)
		image = image.next(state, nil)
		for _, block := range image.blocks {
			blocks[&block[0]] = true
		}
	}
	require.LessOrEqual(t, len(blocks), 3*saves)
}
