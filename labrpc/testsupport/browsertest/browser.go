// Package browsertest opens pages in a headless Chromium. Tests use it to check
// traces and reports as a reader sees them: the drawing, errors in scripts, small
// screens, and print.
//
// No wait has a fixed limit, so a busy computer makes a test slow but does not fail it. A test waits at most until
// shortly before the timeout of go test.
//
// Releases do not contain this package. Without a Chromium, the tests are skipped.
package browsertest

import (
	"context"
	"os/exec"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// A Browser is a headless Chromium.
type Browser struct{ ctx context.Context }

// A Tab is one page in a browser. Only one goroutine may use it.
type Tab struct {
	t       *testing.T
	ctx     context.Context
	leaving atomic.Bool // the page has requested another document, which has not been loaded yet

	mu      sync.Mutex // protects the fields below
	console []string   // messages on the console
	blocked []string   // the messages about scripts, styles and other parts that the browser refused to use
}

// IsInstalled reports whether there is a Chromium, for a test that can do a part of its work without one.
func IsInstalled() bool { return browserPath() != "" }

// browserPath returns the path of a Chromium, or "".
func browserPath() string {
	// The first ones have no user interface, and start with much less processor time.
	for _, name := range []string{
		"chromium-headless-shell", "chrome-headless-shell",
		"chromium", "chromium-browser", "google-chrome", "chrome",
	} {
		if found, err := exec.LookPath(name); err == nil {
			return found
		}
	}
	return ""
}

// Open starts a Chromium that ends with t. It skips t if none is installed.
func Open(t *testing.T) *Browser {
	t.Helper()
	if testing.Short() {
		t.Skip("starts a browser; make test-all runs it")
	}
	path := browserPath()
	if path == "" {
		t.Skip("Chromium is not installed")
	}
	ctx := context.Background()
	if deadline, ok := t.Deadline(); ok { // so that a test can still report what it was waiting for
		var cancel func()
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/20))
		t.Cleanup(cancel)
	}
	options := []chromedp.ExecAllocatorOption{chromedp.ExecPath(path)}
	for _, flag := range []string{
		"headless", "no-sandbox", "disable-gpu", "disable-quic", "no-first-run", "disable-background-networking",
		"disable-component-update", "disable-sync", "hide-scrollbars",
	} {
		options = append(options, chromedp.Flag(flag, true))
	}
	ctx, stop := chromedp.NewExecAllocator(ctx, options...)
	t.Cleanup(stop)
	ctx, stop = chromedp.NewContext(ctx)
	t.Cleanup(stop)
	require.NoError(t, chromedp.Do(ctx))
	return &Browser{ctx}
}

// Open opens a page in a window of the given size and waits until it has been
// loaded. The test fails at its end if the browser blocked a script or a style in this tab.
func (b *Browser) Open(t *testing.T, url string, width, height int) *Tab {
	t.Helper()
	ctx, stop := chromedp.NewContext(b.ctx)
	t.Cleanup(stop)
	p := &Tab{t: t, ctx: ctx}
	require.NoError(t, chromedp.Listen(ctx, p.handle))
	t.Cleanup(func() {
		_, _ = p.eval("0") // receives earlier messages
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, text := range p.blocked {
			t.Errorf("the browser blocked a part of %s: %s", url, text)
		}
	})
	run(p, chromedp.EmulateViewport(int64(width), int64(height)))
	p.Navigate(url)
	p.Settle()
	return p
}
