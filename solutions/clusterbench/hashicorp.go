package main

import (
	"encoding/binary"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/rpc"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

// hashicorp is a service on hashicorp/raft, which is only a library: a map in memory that clients use with net/rpc.
type hashicorp struct {
	group
	addresses []string    // for clients
	open      *rpc.Client // nil if there is no connection
}

// A Store is one server of it. Its exported methods are those that clients call.
type Store struct {
	raft *raft.Raft

	mu   sync.Mutex
	data map[string]string // guarded by mu
}

// A Pair is the argument of a write.
type Pair struct{ Key, Value string }

// Put returns when the write has been committed and executed.
func (s *Store) Put(p *Pair, _ *bool) error {
	b := binary.AppendUvarint(nil, uint64(len(p.Key)))
	return s.raft.Apply(append(append(b, p.Key...), p.Value...), patience).Error()
}

// Get is linearizable: the leader confirms that it is still the leader, and it has executed all writes that have
// been acknowledged.
func (s *Store) Get(key *string, value *string) error {
	if err := s.raft.VerifyLeader().Error(); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	*value = s.data[*key]
	return nil
}

// A machine executes the log.
type machine struct{ *Store }

func (m machine) Apply(l *raft.Log) any {
	size, n := binary.Uvarint(l.Data)
	key, value := l.Data[n:n+int(size)], l.Data[n+int(size):]
	m.mu.Lock()
	defer m.mu.Unlock()
	m.data[string(key)] = string(value)
	return nil
}

func (m machine) Snapshot() (raft.FSMSnapshot, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return snapshot(maps.Clone(m.data)), nil
}

func (m machine) Restore(r io.ReadCloser) error {
	defer r.Close()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.data = nil
	return gob.NewDecoder(r).Decode(&m.data)
}

type snapshot map[string]string

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := gob.NewEncoder(sink).Encode(map[string]string(s)); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

func (s snapshot) Release() {}

// serveHashicorp runs a server. The arguments are a folder, the number of the server, its address for clients, and
// the addresses of all servers for each other.
func serveHashicorp(args []string) error {
	dir, id, address, peers := args[0], args[1], args[2], args[3:]
	number, err := strconv.Atoi(id)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	disk, err := raftboltdb.NewBoltStore(filepath.Join(dir, "raft.db"))
	if err != nil {
		return err
	}
	snapshots, err := raft.NewFileSnapshotStore(dir, 1, io.Discard)
	if err != nil {
		return err
	}
	transport, err := raft.NewTCPTransport(peers[number], nil, replicas, patience, io.Discard)
	if err != nil {
		return err
	}
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(id)
	config.LogLevel = "ERROR"
	config.BatchApplyCh = true // more writes share a sync
	s := &Store{data: make(map[string]string)}
	if s.raft, err = raft.NewRaft(config, machine{s}, disk, disk, snapshots, transport); err != nil {
		return err
	}
	var all raft.Configuration
	for i, peer := range peers {
		server := raft.Server{ID: raft.ServerID(fmt.Sprint(i)), Address: raft.ServerAddress(peer)}
		all.Servers = append(all.Servers, server)
	}
	if err := s.raft.BootstrapCluster(all).Error(); err != nil {
		return err
	}
	l, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	if err := rpc.Register(s); err != nil {
		return err
	}
	rpc.Accept(l)
	return nil
}

func startHashicorp(_ settings, dir string) (system, error) {
	addresses, err := freeAddresses(2 * replicas)
	if err != nil {
		return nil, err
	}
	h := &hashicorp{addresses: addresses[:replicas]}
	h.group, err = startGroup(dir, "hashicorp", func(i int) []string {
		data := filepath.Join(dir, fmt.Sprint("node", i))
		return append([]string{data, fmt.Sprint(i), h.addresses[i]}, addresses[replicas:]...)
	})
	if err != nil {
		return nil, err
	}
	err = await(func() error {
		_, err := h.connect(1)
		return err
	})
	if err != nil {
		h.end()
		return nil, err
	}
	return h, nil
}

// connect connects with the leader. The others refuse requests.
func (h *hashicorp) connect(clients int) ([]client, error) {
	if h.open != nil {
		h.open.Close()
		h.open = nil
	}
	var errs []error
	for _, address := range h.addresses {
		c, err := rpc.Dial("tcp", address)
		if err != nil {
			return nil, err
		}
		err = hashicorpClient{c}.put("", "") // so that a new leader has executed all earlier writes
		if err == nil {
			h.open = c
			return slices.Repeat([]client{hashicorpClient{c}}, clients), nil
		}
		errs = append(errs, err)
		c.Close()
	}
	return nil, errors.Join(errs...)
}

type hashicorpClient struct{ *rpc.Client }

func (c hashicorpClient) put(key, value string) error {
	return c.Call("Store.Put", &Pair{key, value}, new(bool))
}

func (c hashicorpClient) get(key string) (value string, err error) {
	err = c.Call("Store.Get", &key, &value)
	return value, err
}
