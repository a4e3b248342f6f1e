package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdmain"
	"go.uber.org/zap"
)

// patience limits a request to etcd or hashicorp/raft.
const patience = 10 * time.Second

// etcd is the program of the same name, with its default options.
type etcd struct {
	group
	addresses []string         // for clients
	open      *clientv3.Client // nil if there is no connection
}

func serveEtcd(args []string) error {
	etcdmain.Main(append([]string{"etcd"}, args...))
	return errors.New("etcd has ended")
}

func startEtcd(_ settings, dir string) (system, error) {
	addresses, err := freeAddresses(2 * replicas)
	if err != nil {
		return nil, err
	}
	e := &etcd{addresses: addresses[:replicas]}
	peers := addresses[replicas:]
	var all []string
	for i, peer := range peers {
		all = append(all, fmt.Sprintf("node%d=http://%s", i, peer))
	}
	e.group, err = startGroup(dir, "etcd", func(i int) []string {
		return []string{
			"--name", fmt.Sprint("node", i),
			"--data-dir", filepath.Join(dir, fmt.Sprint("node", i)),
			"--log-level", "error",
			"--listen-client-urls", "http://" + e.addresses[i], "--advertise-client-urls", "http://" + e.addresses[i],
			"--listen-peer-urls", "http://" + peers[i], "--initial-advertise-peer-urls", "http://" + peers[i],
			"--initial-cluster", strings.Join(all, ","),
		}
	})
	if err != nil {
		return nil, err
	}
	err = await(func() error {
		_, err := e.connect(1)
		return err
	})
	if err != nil {
		e.end()
		return nil, err
	}
	return e, nil
}

// connect connects with the leader, because the other servers only pass requests on to it. All clients share a
// connection, as those of the reference do; with more, they are not faster.
func (e *etcd) connect(clients int) ([]client, error) {
	if e.open != nil {
		e.open.Close()
		e.open = nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	for _, address := range e.addresses {
		c, err := clientv3.New(clientv3.Config{
			Endpoints:   []string{address},
			DialTimeout: patience,
			Logger:      zap.NewNop(),
		})
		if err != nil {
			return nil, err
		}
		s, err := c.Status(ctx, address)
		if err == nil && s.Leader == s.Header.MemberId {
			e.open = c
			return slices.Repeat([]client{etcdClient{c}}, clients), nil
		}
		c.Close()
		if err != nil {
			return nil, err
		}
	}
	return nil, errors.New("there is no leader")
}

type etcdClient struct{ *clientv3.Client }

func (c etcdClient) put(key, value string) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	_, err := c.Put(ctx, key, value)
	return err
}

func (c etcdClient) get(key string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	r, err := c.Get(ctx, key)
	if err != nil || len(r.Kvs) == 0 {
		return "", err
	}
	return string(r.Kvs[0].Value), nil
}
