package store

import (
	"context"
	"database/sql"
	"errors"
)

// Servers connects to database servers. Package postgres implements it.
type Servers interface {
	// Open connects to a server. For [Work], it creates the tables that are missing.
	Open(ctx context.Context, address string, access Access, tables string) (*sql.DB, Server, error)

	// Lost reports whether an error means that a server cannot be reached, or does not accept connections.
	Lost(err error) bool
}

// A Server is the queue of an open database server.
type Server interface {
	Queue(version string) (Queue, error)                                      // see [Store.Queue]
	Work(ctx context.Context, version string, desk Desk, do Do) error         // see [Store.Work]
	Waiting(ctx context.Context) (waiting, running map[string]int, err error) // see [Store.Waiting]
	Close()                                                                   // closes the connections
}

var servers Servers

// errOnlyFiles is returned for a server's address if the program does not import package postgres.
var errOnlyFiles = errors.New("this program can only open database files, not connect to servers")

// Use registers s, which [Open] then uses to connect to servers. It must be called before any other function
// in this package.
func Use(s Servers) { servers = s }

// OpensServers reports whether this program can connect to database servers.
func OpensServers() bool { return servers != nil }
