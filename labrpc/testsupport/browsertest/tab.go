package browsertest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

func run[T any](p *Tab, action chromedp.Action[T]) T {
	p.t.Helper()
	result, err := chromedp.Run(p.ctx, action)
	require.NoError(p.t, err)
	return result
}

// Navigate opens a page and waits until it has been loaded. An address that differs from the current one only
// in its fragment loads nothing; see [Tab.Reload].
func (p *Tab) Navigate(url string) {
	p.t.Helper()
	run(p, chromedp.Navigate(url))
}

// Reload loads the page again and waits until the new document has been loaded.
func (p *Tab) Reload() {
	p.t.Helper()
	run(p, chromedp.Reload())
}

// handle handles an event of the protocol.
func (p *Tab) handle(event any) {
	top := string(chromedp.FromContext(p.ctx).Target.TargetID)
	switch e := event.(type) {
	case *page.EventFrameRequestedNavigation:
		if string(e.FrameID) == top && e.Disposition == "currentTab" {
			p.leaving.Store(true)
		}
	case *page.EventFrameStoppedLoading:
		p.leaving.CompareAndSwap(string(e.FrameID) == top, false)
	case *page.EventNavigatedWithinDocument:
		p.leaving.CompareAndSwap(string(e.FrameID) == top, false)
	case *runtime.EventConsoleAPICalled, *runtime.EventExceptionThrown, *log.EventEntryAdded:
		text, _ := json.Marshal(e) // it was JSON
		p.mu.Lock()
		defer p.mu.Unlock()
		p.console = append(p.console, string(text))
		// A failed request doesn't count, because some tests remove files.
		if e, ok := e.(*log.EventEntryAdded); ok && e.Entry.Level == "error" && e.Entry.Source == "security" {
			p.blocked = append(p.blocked, e.Entry.Text)
		}
	}
}

// Complaints returns the messages on the console so far.
func (p *Tab) Complaints() []string {
	p.t.Helper()
	p.Eval("0") // receives earlier messages
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.console)
}

// Do sends a command to the page and returns the result.
func (p *Tab) Do(method string, params any) (result json.RawMessage) {
	p.t.Helper()
	require.NoError(p.t, chromedp.FromContext(p.ctx).Target.Call(p.ctx, method, params, &result), method)
	return result
}

// Eval runs a script in the page and returns its value as decoded JSON. If the
// value is a promise, it waits for the result.
func (p *Tab) Eval(script string) any {
	p.t.Helper()
	value, err := p.eval(script)
	require.NoError(p.t, err, script)
	return value
}

// eval returns an error if the script throws an exception, or if another document replaces this one.
func (p *Tab) eval(script string) (any, error) {
	return chromedp.Run(p.ctx, chromedp.Evaluate[any](script, chromedp.EvalAwaitPromise))
}

// Count returns the number of elements that match a selector.
func (p *Tab) Count(selector string) int {
	p.t.Helper()
	return int(p.Eval(fmt.Sprintf("document.querySelectorAll(%q).length", selector)).(float64))
}

// Text returns the text of the first element that matches a selector.
func (p *Tab) Text(selector string) string {
	p.t.Helper()
	return p.Eval(fmt.Sprintf("document.querySelector(%q).textContent", selector)).(string)
}

// Settle waits until the page has been drawn after scrolling or resizing.
func (p *Tab) Settle() {
	p.t.Helper()
	p.Eval(drawn)
}

const drawn = `new Promise(done =>
	requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(() => done()))))`

// react waits until the page has been drawn after an input, or until the page to which the input leads has been loaded.
func (p *Tab) react() {
	p.t.Helper()
	_, _ = p.eval(drawn) // fails if another document replaces this one
	for p.leaving.Load() {
		require.NoError(p.t, p.ctx.Err(), "the page did not load")
		time.Sleep(pollInterval)
	}
}

// Until evaluates a condition up to maxPolls times. It counts the page's answers instead of measuring time, so it waits
// for a minute on an idle computer, and longer the more slowly the page answers.
const (
	pollInterval = 10 * time.Millisecond
	maxPolls     = int(time.Minute / pollInterval)
)

// Until waits until the value of a script is true. Meanwhile the page may be loaded again, and the script may
// throw exceptions, for example because an element does not exist yet.
func (p *Tab) Until(script string) {
	p.t.Helper()
	for polls := 1; ; polls++ {
		value, err := p.eval("!!(" + script + ")")
		if err == nil && value == true {
			return
		}
		if polls == maxPolls || p.ctx.Err() != nil {
			p.t.Fatalf("%s is not true after %d attempts: %v", script, polls, err)
		}
		time.Sleep(pollInterval)
	}
}

// Click clicks in the middle of an element.
func (p *Tab) Click(selector string) {
	p.t.Helper()
	const centre = `(() => {
		const b = document.querySelector(%q).getBoundingClientRect();
		return [b.x + b.width / 2, b.y + b.height / 2];
	})()`
	at := run(p, chromedp.Evaluate[[2]float64](fmt.Sprintf(centre, selector)))
	run(p, chromedp.MouseClickXY(at[0], at[1]))
	p.react()
}

// Focus moves the focus to the first element that matches a selector.
func (p *Tab) Focus(selector string) {
	p.t.Helper()
	const focus = `(e => { e.focus(); return e === document.activeElement; })(document.querySelector(%q))`
	require.Equal(p.t, true, p.Eval(fmt.Sprintf(focus, selector)), "%s can't have the focus", selector)
}

// Key presses a key, such as "v" or "ArrowUp".
func (p *Tab) Key(name string) {
	p.t.Helper()
	press := map[string]any{"type": "keyDown", "key": name}
	if len(name) == 1 {
		press["text"] = name
	}
	if name == "Enter" {
		press["text"] = "\r"
	}
	if code, known := keyCodes[name]; known {
		press["windowsVirtualKeyCode"] = code
	}
	p.Do("Input.dispatchKeyEvent", press)
	p.Do("Input.dispatchKeyEvent", map[string]any{"type": "keyUp", "key": name})
	p.react()
}

// keyCodes lists the keys that the browser itself must handle.
var keyCodes = map[string]int{"Tab": 9, "Enter": 13, "Escape": 27}

// Theme makes the page use the colour scheme "light" or "dark".
func (p *Tab) Theme(scheme string) {
	p.t.Helper()
	feature := map[string]string{"name": "prefers-color-scheme", "value": scheme}
	p.Do("Emulation.setEmulatedMedia", map[string]any{"features": []any{feature}})
}

// Wheel turns the mouse wheel at a point, with or without Ctrl.
func (p *Tab) Wheel(x, y, delta float64, ctrl bool) {
	p.t.Helper()
	modifiers := 0
	if ctrl {
		modifiers = 2
	}
	p.Do("Input.dispatchMouseEvent", map[string]any{
		"type":      "mouseWheel",
		"x":         x,
		"y":         y,
		"deltaX":    0,
		"deltaY":    delta,
		"modifiers": modifiers,
	})
	p.Settle()
}

// Keep returns a screenshot as a PNG and saves it to the test's artifacts.
func (p *Tab) Keep(name string) string {
	p.t.Helper()
	return p.save(name, run(p, chromedp.CaptureScreenshot()))
}

// Print returns the page as a PDF and saves it to the test's artifacts.
func (p *Tab) Print(name string) string {
	p.t.Helper()
	var paper struct{ Data []byte }
	reply := p.Do("Page.printToPDF", map[string]any{
		"printBackground":   true,
		"preferCSSPageSize": true,
		"paperWidth":        8.27,
		"paperHeight":       11.69,
	})
	require.NoError(p.t, json.Unmarshal(reply, &paper))
	return p.save(name, paper.Data)
}

func (p *Tab) save(name string, data []byte) string {
	p.t.Helper()
	require.NoError(p.t, os.WriteFile(filepath.Join(p.t.ArtifactDir(), name), data, 0o666))
	return string(data)
}

// FileURL returns the address of a file with a fragment such as "#event=6", which
// may be "".
func FileURL(file, fragment string) string { return "file://" + filepath.ToSlash(file) + fragment }
