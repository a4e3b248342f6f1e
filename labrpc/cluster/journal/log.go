package journal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
)

// An image is what a node saves.
type image struct{ state, snapshot []byte }

// A log is a pair of files that are used in turn. Each file begins with a record of a
// complete image, and a record follows for each later write, with the differences to
// the one before. When a file has grown, the other one is overwritten. It is not needed
// any more: all that it contains has been followed by a durable image.
//
// Files are overwritten in place, because a sync is faster if the size of the file stays
// the same. So the rest of a file contains records of an earlier epoch. For the same reason
// a file that must grow gets many empty blocks at once. Each record begins with a new block,
// so that no write touches a block with durable data.
type log struct {
	files [2]file
	sizes [2]int64
	room  int64 // the size of the differences that a file may always have

	image          // of the last record
	starts  uint64 // how often the log was opened
	epoch   uint64 // the number of the current file's first image; the file is files[epoch%2]
	records uint64 // the number of records in the current file
	end     int64  // the offset at which these records end
	buffer  []byte
}

// A file is an [os.File], or one of a test.
type file interface {
	io.WriterAt
	io.Closer
	Sync() error
	ReadAll() ([]byte, error)
	Name() string
}

const (
	room  = 4 << 20
	block = 4096 // a multiple of the size of a sector
)

// A header begins each record. Its checksum covers the rest of the record.
type header struct {
	Sum     uint32
	Format  uint32
	Epoch   uint64
	Record  uint64 // the number of the record in its epoch; record 0 holds a complete image
	Starts  uint64
	Payload uint64 // the length of the differences that follow
}

const (
	format     = 'L' | 'J'<<8 | 1<<16
	headerSize = 40
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// openLog reads the files and begins a new epoch.
func openLog(files [2]file, room int64) (*log, error) {
	l := &log{files: files, room: room}
	var contents [2][]byte
	for i, f := range files {
		var err error
		if contents[i], err = f.ReadAll(); err != nil {
			return nil, err
		}
		if read := replay(contents[i]); read.epoch > l.epoch {
			read.files, read.room = files, room
			l = read
		}
	}
	l.sizes = [2]int64{int64(len(contents[0])), int64(len(contents[1]))}
	if err := l.complete(contents); err != nil {
		return nil, err
	}
	if l.epoch > 0 {
		// A process that was killed may have left data that are not on the disk yet.
		if err := l.current().Sync(); err != nil {
			return nil, err
		}
	}
	l.starts++
	return l, l.begin(l.image)
}

func (l *log) current() file { return l.files[l.epoch%2] }

// ahead returns how many bytes a file gets when it must grow, besides the bytes that are needed.
func (l *log) ahead() int64 { return l.room / 4 }

// replay reads the records at the beginning of a file. The epoch is 0 if there are none.
func replay(b []byte) *log {
	l := new(log)
	var state, snapshot patched
	for {
		h, payload, ok := parse(b, l.end)
		if !ok || h.Record != l.records || l.records > 0 && h.Epoch != l.epoch {
			break
		}
		payload, ok1 := state.patch(payload)
		if _, ok2 := snapshot.patch(payload); !ok1 || !ok2 {
			break
		}
		state.accept()
		snapshot.accept()
		l.epoch, l.starts = h.Epoch, h.Starts
		l.records++
		l.end += blocks(headerSize + int64(h.Payload))
	}
	l.image = image{state.text, snapshot.text}
	return l
}

// blocks rounds a size up to whole blocks.
func blocks(size int64) int64 { return (size + block - 1) / block * block }

// parse returns the record that begins at a position, if there is a complete one.
func parse(b []byte, at int64) (h header, payload []byte, ok bool) {
	if at >= int64(len(b)) {
		return h, nil, false
	}
	b = b[at:]
	_, err := binary.Decode(b, binary.LittleEndian, &h)
	if err != nil || h.Format != format || h.Payload > uint64(len(b)-headerSize) {
		return h, nil, false
	}
	b = b[:headerSize+h.Payload]
	return h, b[headerSize:], h.Sum == crc32.Checksum(b[4:], castagnoli)
}

// complete returns an error if the files contain records that follow one that cannot be
// read. A crash cannot cause that, because a record is written when the one before is
// durable.
func (l *log) complete(contents [2][]byte) error {
	for i, b := range contents {
		at := int64(0)
		if l.epoch > 0 && i == int(l.epoch%2) {
			at = l.end
		}
		damaged := at
		for ; at < int64(len(b)); at += block {
			h, _, ok := parse(b, at)
			later := h.Epoch > l.epoch || h.Epoch == l.epoch && h.Record >= l.records
			if ok && h.Record > 0 && later {
				return fmt.Errorf("%s is damaged at byte %d: newer data follows the damaged record",
					l.files[i].Name(), damaged)
			}
		}
	}
	// The first image is empty and in the second file.
	if l.epoch == 0 && (l.sizes[0] > 0 || l.sizes[1] > block+l.ahead()) {
		return errors.New("the files are damaged: none of them begins with a complete image")
	}
	return nil
}

// write makes an image durable. The caller must then set l.image. After an error the log
// cannot be used any more, because the contents of the disk are unknown.
func (l *log) write(next image) error {
	if l.end > l.room+2*int64(len(next.state)+len(next.snapshot)) {
		return l.begin(next)
	}
	return l.append(l.image, next)
}

// begin changes to the other file.
func (l *log) begin(next image) error {
	l.epoch++
	l.records, l.end = 0, 0
	return l.append(image{}, next)
}

// append writes a record with the differences between two images, and waits until it is
// durable.
func (l *log) append(from, to image) error {
	b := append(l.buffer[:0], make([]byte, headerSize)...)
	b = diff(b, from.state, to.state)
	b = diff(b, from.snapshot, to.snapshot)
	h := header{
		Format:  format,
		Epoch:   l.epoch,
		Record:  l.records,
		Starts:  l.starts,
		Payload: uint64(len(b) - headerSize),
	}
	if _, err := binary.Encode(b, binary.LittleEndian, h); err != nil {
		return err
	}
	binary.LittleEndian.PutUint32(b, crc32.Checksum(b[4:], castagnoli))
	used := blocks(int64(len(b)))
	size := used
	if end := l.end + used; end > l.sizes[l.epoch%2] {
		size += l.ahead()
		l.sizes[l.epoch%2] = end + l.ahead()
	}
	b = append(b, make([]byte, size-int64(len(b)))...)
	l.buffer = b
	if _, err := l.current().WriteAt(b, l.end); err != nil {
		return err
	}
	if err := l.current().Sync(); err != nil {
		return err
	}
	l.records++
	l.end += used
	return nil
}
