package store

import (
	"context"
	"fmt"
	"io"
	"time"
)

// retryAfter is the time between two attempts to reach a server.
const retryAfter = 2 * time.Second

// Lost reports whether an error means that the server cannot be reached, or does not accept connections. A
// server that restarts causes such errors. Other errors, such as a wrong password, are permanent.
func Lost(err error) bool { return servers != nil && servers.Lost(err) }

// OpenPatiently is like [Open] with access [Work], but retries while the server cannot be reached. It writes
// the reason for waiting to log.
func OpenPatiently(ctx context.Context, address string, log io.Writer) (*Store, error) {
	s, err := Open(ctx, address, Work)
	if Lost(err) {
		err = Await(ctx, log, err, func() error {
			s, err = Open(ctx, address, Work)
			return err
		})
	}
	return s, err
}

// Await calls try every two seconds until it returns nil or an error for which [Lost] is false, or until ctx
// is done. It first writes why, the error that made waiting necessary, to log.
func Await(ctx context.Context, log io.Writer, why error, try func() error) error {
	fmt.Fprintf(log, "waiting for the database: %v\n", why)
	for {
		select {
		case <-time.After(retryAfter):
		case <-ctx.Done():
			return context.Cause(ctx)
		}
		err := try()
		if err == nil {
			fmt.Fprintln(log, "the database is responding again")
		}
		if !Lost(err) {
			return err
		}
	}
}
