package store

import (
	"context"
	"fmt"
	"io"
	"time"
)

// retryAfter is the time between two attempts to reach a server.
const retryAfter = 2 * time.Second

// Lost reports whether an error means that the server cannot be reached, or does not accept connections. A server that
// restarts causes such errors. Others, such as a wrong password, remain until someone acts.
func Lost(err error) bool { return servers != nil && servers.Lost(err) }

// OpenPatiently opens a server for work. While the server cannot be reached, it waits, and writes the reason to log.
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

// Await repeats try until its error is not that of a lost server, or until ctx is done. why is the error that made
// waiting necessary.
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
			fmt.Fprintln(log, "the database answers again")
		}
		if !Lost(err) {
			return err
		}
	}
}
