package sandbox

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
)

// If the grader runs as root, each box has its own user, because the kernel counts processes by user. No real
// account should use one of these user ids.
const (
	firstUser = 61600
	users     = 256
)

// lastUser is the number of users that were lent. They are lent in turn, because processes of a box
// may end a moment after it.
var lastUser atomic.Int64

// lend returns a user for the box, which then owns the files that the box can write. The caller must
// call done afterwards. Other graders on this machine use the same users, so each user is reserved
// by a socket of its name, which the kernel closes if the grader ends.
func lend(box Box) (user int, done func(), err error) {
	if !box.Own || os.Getuid() != 0 {
		return os.Getuid(), func() {}, nil
	}
	var held net.Listener
	for range users {
		user = firstUser + int(lastUser.Add(1))%users
		if held, err = net.Listen("unix", fmt.Sprintf("@distlabs-user-%d", user)); !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	if err != nil {
		return 0, nil, fmt.Errorf("reserve a user: %w", err)
	}
	for _, dir := range box.Writable {
		err = errors.Join(err, filepath.WalkDir(dir, func(path string, _ os.DirEntry, err error) error {
			return errors.Join(err, os.Lchown(path, user, user))
		}))
	}
	for _, path := range box.ReadOnly {
		err = errors.Join(err, open(path, 0o055))
	}
	for _, dir := range box.Writable {
		err = errors.Join(err, open(filepath.Dir(dir), 0o011))
	}
	if err != nil {
		held.Close()
	}
	return user, func() { held.Close() }, err
}

// open gives all users rights to a file or folder, so that they can run a program, and lets them enter the
// folders around it. With a umask such as 077, only root could. It stops at the first folder that is already
// open, which is the [Scratch] folder at the latest.
func open(path string, rights os.FileMode) error {
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	if info.Mode()&rights != rights {
		err = os.Chmod(path, info.Mode()|rights)
	} else if info.IsDir() {
		return nil
	}
	return errors.Join(err, open(filepath.Dir(path), 0o011))
}
