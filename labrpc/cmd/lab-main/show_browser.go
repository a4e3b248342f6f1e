package main

import (
	"context"
	"fmt"
	"os/exec"
	"runtime"

	"distlabs/labrpc/internal/browser"
)

// openPage opens a file in the student's browser. If that isn't possible, it serves the file until it is interrupted,
// but only at a terminal, because a script would wait forever.
func (s session) openPage(ctx context.Context, path string) (err error) {
	if browser.HasDisplay() {
		if err = startBrowser(ctx, path); err == nil || ctx.Err() != nil {
			return nil
		}
	}
	if !s.term.IsInteractive {
		return err
	}
	return s.servePage(ctx, path)
}

func startBrowser(ctx context.Context, path string) error {
	command := []string{"xdg-open", path}
	switch runtime.GOOS {
	case "darwin":
		command = []string{"open", path}
	case "windows":
		command = []string{"rundll32", "url.dll,FileProtocolHandler", path}
	}
	if err := exec.CommandContext(ctx, command[0], command[1:]...).Run(); err != nil {
		return fmt.Errorf("open a browser: %w; please open the file yourself", err)
	}
	return nil
}

// servePage serves a file with the debugger's server.
func (s session) servePage(ctx context.Context, path string) error {
	l, err := s.workspace.AnyLab() // all labs share the program
	if err != nil {
		return err
	}
	return s.execute(ctx, l, nil, "lab-debug", "-diagram", path)
}
