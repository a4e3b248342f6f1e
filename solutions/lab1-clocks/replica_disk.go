package clocks

import (
	"bytes"

	"distlabs/labgob"
	"distlabs/labrpc"
)

// saveTo atomically replaces the contents of a server's disk.
func saveTo(disk *labrpc.Persister, state any) {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(state); err != nil {
		panic(err)
	}
	disk.Save(data.Bytes(), nil)
}

// loadFrom fills in what saveTo has saved. It changes nothing if the disk is empty.
func loadFrom(disk *labrpc.Persister, state any) {
	data := disk.ReadRaftState()
	if len(data) == 0 {
		return
	}
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(state); err != nil {
		panic(err)
	}
}
