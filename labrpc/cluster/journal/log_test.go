package journal

import (
	"bytes"
	"encoding/binary"
	"flag"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

var machines = flag.Int("machines", 100, "the number of random machines that crash")

// text returns a random text.
func text(r *rand.Rand, length int) []byte {
	b := make([]byte, 0, length+8)
	for len(b) < length {
		b = binary.LittleEndian.AppendUint64(b, r.Uint64())
	}
	return b[:length]
}

// change returns what a node may save next: it has appended to a list, changed numbers,
// deleted the beginning of the list, or saved something else.
func change(r *rand.Rand, old []byte) []byte {
	next := bytes.Clone(old)
	switch r.IntN(8) {
	case 0:
		return text(r, r.IntN(3000))
	case 1:
		return nil
	case 2:
		return next
	case 3:
		return next[r.IntN(len(next)+1):]
	case 4:
		at := r.IntN(len(next) + 1)
		next = slices.Insert(next, at, text(r, r.IntN(20))...)
	}
	if len(next) > 20 {
		next[r.IntN(20)]++
	}
	return append(next, text(r, r.IntN(600))...)
}

func (i image) equal(other image) bool {
	return bytes.Equal(i.state, other.state) && bytes.Equal(i.snapshot, other.snapshot)
}

// Machines crash at any time, also while they open their journal. After each crash the
// contents are one of the images that were written since the last durable one.
func TestCrashes(t *testing.T) {
	interrupted, changes := 0, 0
	for seed := range uint64(*machines) {
		m := newMachine(seed)
		possible := []image{{}} // the last durable image and the later ones
		starts := uint64(0)
		for range 12 {
			m.left = m.IntN([]int{4, 60}[m.IntN(2)]) // often while the journal is opened
			l, err := m.open()
			if err == nil {
				require.Greater(t, l.starts, starts, "machine %d", seed)
				starts = l.starts
				i := slices.IndexFunc(possible, l.image.equal)
				require.GreaterOrEqual(t, i, 0, "machine %d: the contents are too old, or were never written", seed)
				possible = possible[i : i+1]
			}
			epoch := starts
			for err == nil {
				next := image{change(m.Rand, l.state), l.snapshot}
				if m.IntN(5) == 0 {
					next.snapshot = change(m.Rand, l.snapshot)
				}
				possible = append(possible, image{bytes.Clone(next.state), bytes.Clone(next.snapshot)})
				if err = l.write(next); err == nil {
					l.image = next
					possible = possible[len(possible)-1:]
					changes += int(l.epoch - epoch)
					epoch = l.epoch
				}
			}
			require.ErrorIs(t, err, errCrash, "machine %d", seed)
			if len(possible) > 1 {
				interrupted++
			}
			if m.IntN(3) == 0 {
				m.kill()
			} else {
				m.powerFailure()
			}
		}
	}
	require.Greater(t, min(interrupted, changes), *machines)
}

func TestDifferences(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	var p patched
	for range 20_000 {
		next := change(r, p.text)
		b := append(diff(nil, p.text, next), "rest"...)
		rest, ok := p.patch(b)
		require.True(t, ok)
		require.Equal(t, "rest", string(rest))
		p.accept()
		require.True(t, bytes.Equal(next, p.text))
		if len(p.text) > 20_000 {
			p.text = nil
		}
	}
}

// A node that appends an entry to a long log writes little more than the entry.
func TestDifferencesAreSmall(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	encode := func(term byte, entries []byte) []byte { // with the length, as gob
		return append(binary.AppendUvarint([]byte{7, term}, uint64(len(entries))), entries...)
	}
	entries := text(r, 60_000)
	old := encode(1, entries)
	for what, next := range map[string][]byte{
		"an entry is appended": encode(1, append(bytes.Clone(entries), text(r, 100)...)),
		"a longer length":      encode(1, append(bytes.Clone(entries), text(r, 6000)...))[:60_200],
		"the term changes":     encode(2, entries),
	} {
		require.Less(t, len(diff(nil, old, next)), 300, what)
	}
	require.Less(t, len(diff(nil, old, old)), 10)
}

// journalFiles returns the files of a journal with some images, and these images.
func journalFiles(t testing.TB) (m *machine, images []image) {
	m = newMachine(1)
	for range 3 {
		l, err := m.open()
		require.NoError(t, err)
		for range 12 {
			next := image{change(m.Rand, l.state), change(m.Rand, l.snapshot)}
			require.NoError(t, l.write(next))
			l.image = next
			images = append(images, image{bytes.Clone(next.state), bytes.Clone(next.snapshot)})
		}
	}
	return m, images
}

// Whatever is damaged, the contents are an image that was written, and later data are
// not ignored: only a damaged last write looks as if a crash had interrupted it.
func TestDamage(t *testing.T) {
	m, images := journalFiles(t)
	var good [2][]byte
	for i, f := range m.files {
		good[i] = f.cache
	}
	refused := 0
	for range 1000 {
		i := m.IntN(2)
		b := bytes.Clone(good[i])
		switch at := m.IntN(len(b)); m.IntN(3) { // in one block, and so in one record
		case 0:
			b[at] ^= 1 << m.IntN(8)
		case 1:
			clear(b[at : at+m.IntN(block-at%block)])
		case 2:
			copy(b[at:], text(m.Rand, m.IntN(block-at%block)))
		}
		m.files[i].cache, m.files[1-i].cache = b, bytes.Clone(good[1-i])
		l, err := m.open()
		if err != nil {
			refused++
			continue
		}
		n := slices.IndexFunc(images, l.image.equal)
		require.GreaterOrEqual(t, n, len(images)-2)
	}
	require.Greater(t, refused, 30)
	for i := range good {
		m.files[i].cache, m.files[i].durable = nil, nil
	}
	l, err := m.open()
	require.NoError(t, err)
	require.EqualValues(t, 1, l.starts)
}

// Any files can be read. If they can be opened, the journal works.
func FuzzOpen(f *testing.F) {
	m, _ := journalFiles(f)
	f.Add(m.files[0].cache, m.files[1].cache)
	f.Add([]byte{}, m.files[1].cache[:block])
	f.Fuzz(func(t *testing.T, a, b []byte) {
		a, b = bytes.Clone(a), bytes.Clone(b)
		for _, file := range [][]byte{a, b} { // make the checksums right, so that more is read
			for at := 0; at+headerSize <= len(file); at += block {
				if n := binary.LittleEndian.Uint64(file[at+32:]); n <= uint64(len(file)-at-headerSize) {
					sum := crc32.Checksum(file[at+4:at+headerSize+int(n)], castagnoli)
					binary.LittleEndian.PutUint32(file[at:], sum)
				}
			}
		}
		m := newMachine(1)
		m.files[0].cache, m.files[1].cache = a, b
		l, err := m.open()
		if err != nil {
			return
		}
		next := image{[]byte("state"), []byte("snapshot")}
		require.NoError(t, l.write(next))
		l, err = m.open()
		require.NoError(t, err)
		require.True(t, next.equal(l.image))
	})
}
