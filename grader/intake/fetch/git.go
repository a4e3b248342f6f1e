package fetch

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/drain"
	"distlabs/grader/internal/fault"
	"distlabs/grader/internal/format"
)

// settings override the user's configuration, which git still needs for credentials, proxies and Git LFS.
var settings = []string{
	"core.hooksPath=" + os.DevNull,
	"core.fsmonitor=false",
	"core.autocrlf=false",
	"submodule.recurse=false",
	"credential.interactive=false",
	"core.fsync=all", // otherwise a power cut can leave empty objects and branches

	// Housekeeping would delete packs while a grading reads them.
	"gc.auto=0",
	"maintenance.auto=false",
}

// withoutPrompts makes git, ssh and Git Credential Manager fail instead of asking for a password.
var withoutPrompts = []string{"GIT_TERMINAL_PROMPT=0", "GIT_ASKPASS=", "SSH_ASKPASS_REQUIRE=never", "GCM_INTERACTIVE=never"}

// ofOtherRepository matches the variables that point git to another repository, as they do inside a hook.
var ofOtherRepository = regexp.MustCompile(`^GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|NAMESPACE)=`)

func gitCommand(ctx context.Context, args ...string) *exec.Cmd {
	var options []string
	for _, setting := range settings {
		options = append(options, "-c", setting)
	}
	cmd := exec.CommandContext(ctx, "git", append(options, args...)...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), ofOtherRepository.MatchString), withoutPrompts...)
	cmd.Env = append(cmd.Env, "GIT_DEFAULT_REF_FORMAT=files") // we read the files with a clone's refs and reflogs
	cmd.WaitDelay = 5 * time.Second
	detach(cmd)
	return cmd
}

// command returns a git command for the clone. Naming both folders keeps git from using a repository further up if the
// clone is damaged.
func (c clone) command(ctx context.Context, args ...string) *exec.Cmd {
	return gitCommand(ctx, append([]string{"-C", c.dir, "--git-dir=.git", "--work-tree=."}, args...)...)
}

// run runs git and returns its output. If git fails, the error holds git's message in one line, without the password.
func (c clone) run(cmd *exec.Cmd) (string, error) {
	var out strings.Builder
	if err := c.runInto(&out, cmd); err != nil {
		return "", err
	}
	return out.String(), nil
}

// runInto is like run, but copies the output to a writer.
func (c clone) runInto(out io.Writer, cmd *exec.Cmd) error {
	var stderr lastBytes
	finishOutput, err := drain.Start(cmd, out, &stderr)
	if err != nil {
		return err
	}
	err = cmd.Wait()
	lost := finishOutput(time.Now().Add(cmd.WaitDelay)) // a shared ssh connection may hold the output open
	if failed, ok := errors.AsType[*exec.ExitError](err); ok {
		message := cmp.Or(hidePassword(string(stderr), c.url), "git: "+failed.Error())
		return gitError{format.Plain(strings.Join(strings.Fields(message), " ")), failed}
	}
	return cmp.Or(err, lost)
}

// lastBytes keeps the end of git's messages, because a server can send any amount of them.
type lastBytes []byte

func (b *lastBytes) Write(data []byte) (int, error) {
	all := append(*b, data...)
	*b = all[max(0, len(all)-64<<10):]
	return len(data), nil
}

// git runs a command in the clone.
func (c clone) git(ctx context.Context, args ...string) (string, error) {
	out, err := c.run(c.command(ctx, args...))
	return strings.TrimSpace(out), err
}

// gitAll runs commands in the clone until one fails.
func (c clone) gitAll(ctx context.Context, commands ...[]string) error {
	for _, args := range commands {
		if _, err := c.git(ctx, args...); err != nil {
			return err
		}
	}
	return nil
}

// retryPause is the least time that a busy server gets to recover. It is a variable for the tests.
var retryPause = time.Second

// connect runs a command that contacts the server, and retries it once. Git's exit status doesn't tell a failed
// connection from other failures, so it retries those too.
func (c clone) connect(ctx context.Context, command func(context.Context, ...string) *exec.Cmd, args ...string) (string, error) {
	out, err := c.run(command(ctx, args...))
	if !isFailureExit(err) { // a killed git may have left locks, which the next fetch will remove
		return out, err
	}
	if isRemote := strings.Contains(c.url, ":") && !strings.HasPrefix(c.url, "file:"); isRemote {
		select {
		case <-ctx.Done():
		case <-time.After(retryPause + rand.N(retryPause)): // connections that failed together shouldn't return together
		}
	}
	out, retryErr := c.run(command(ctx, args...))
	if isFailureExit(retryErr) {
		return "", err // git erases a rejected token, so only the first error has the server's reason
	}
	return out, retryErr
}

type gitError struct {
	message string
	exit    *exec.ExitError
}

func (e gitError) Error() string { return e.message }

func (e gitError) Unwrap() error { return e.exit }

// isFailureExit reports whether a program ran and reported a failure, as opposed to being killed or never starting.
func isFailureExit(err error) bool {
	failed, ok := errors.AsType[*exec.ExitError](err)
	return ok && failed.Exited()
}

// showsDamage reports whether a command that reads the clone failed because of the clone, and not the computer.
func showsDamage(err error) bool { return isFailureExit(err) && !fault.IsShortage(err.Error()) }
