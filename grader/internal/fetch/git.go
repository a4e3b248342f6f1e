package fetch

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"time"

	"distlabs/grader/say"
)

// settings override the user's configuration, which git still needs for credentials, proxies and Git LFS.
var settings = []string{
	"core.hooksPath=" + os.DevNull,
	"core.fsmonitor=false",
	"core.autocrlf=false",
	"submodule.recurse=false",
	"credential.interactive=false",

	// Housekeeping would delete packs while a grading reads them.
	"gc.auto=0",
	"maintenance.auto=false",
}

// withoutPrompts makes git, ssh and Git Credential Manager fail instead of asking for a password.
var withoutPrompts = []string{"GIT_TERMINAL_PROMPT=0", "GIT_ASKPASS=", "SSH_ASKPASS_REQUIRE=never", "GCM_INTERACTIVE=never"}

var (
	// ofOtherRepository matches the variables that point git to another repository, as they do inside a hook.
	ofOtherRepository = regexp.MustCompile(`^GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|NAMESPACE)=`)

	passwordInURL = regexp.MustCompile(`://[^/\s]*@`)
)

// runGit runs git and returns its output. If git fails, the error holds git's message in one line.
func runGit(ctx context.Context, args ...string) (string, error) {
	var options []string
	for _, setting := range settings {
		options = append(options, "-c", setting)
	}
	cmd := exec.CommandContext(ctx, "git", append(options, args...)...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), ofOtherRepository.MatchString), withoutPrompts...)
	cmd.WaitDelay = 5 * time.Second
	detach(cmd)
	out, err := cmd.Output()
	if failed := new(exec.ExitError); errors.As(err, &failed) && len(failed.Stderr) > 0 {
		firstParagraph, _, _ := strings.Cut(strings.TrimSpace(string(failed.Stderr)), "\n\n") // the rest is general advice
		message := strings.Join(strings.Fields(firstParagraph), " ")
		return "", errors.New(say.Plain(passwordInURL.ReplaceAllString(message, "://")))
	}
	if errors.Is(err, exec.ErrWaitDelay) { // git succeeded, but a shared ssh connection still holds its output open
		err = nil
	}
	return strings.TrimSpace(string(out)), err
}
