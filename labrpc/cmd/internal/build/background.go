package build

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/files"
	"distlabs/labrpc/tool/computer"
)

// backgroundLock is a file in out/bin. It is locked while a build runs in the background.
const backgroundLock = "background.lock"

// PrepareInBackground starts to compile the packages that the tests of a lab need for the race detector, and does
// not wait for the result. The build runs at low priority and outlives this command, so it is done by the time the
// student has corrected a failure.
//
// Only Go's build cache records what has been compiled. So the build starts again exactly if packages are missing:
// for another lab or version of Go, after go clean -cache, or after an interrupted build. A command that needs the
// packages earlier does not wait for a process of low priority, but compiles the remaining ones itself.
//
// Errors are ignored, because the build that needs the packages reports them.
func (b *Builder) PrepareInBackground(ctx context.Context, l lab.Lab, o Options) {
	if !computer.CgoWorks() {
		return // the build would fail, and start again after each failed test
	}
	lock, err := files.Lock(filepath.Join(l.Out, "bin", backgroundLock))
	if err != nil {
		return
	}
	defer lock.Close()
	flags := []string{"-race", "-overlay", o.overlayOf(l)}
	stale := staleDependencies(ctx, l, flags)
	if len(stale) == 0 {
		return
	}
	args := slices.Concat([]string{"build"}, flags, stale)
	build := inBackground(l.GoCommand(context.Background(), args...))
	build.Stdout = lock.(*os.File) // the build inherits the open file, which stays locked until the build ends
	if build.Start() != nil {
		return
	}
	build.Process.Release()
	b.Terminal.Printf("The course is being compiled for the race detector in the background. " +
		"This happens only once, and you can keep working.\n")
}
