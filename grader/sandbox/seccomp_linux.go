package sandbox

import (
	"encoding/binary"
	"fmt"
	"runtime"

	"golang.org/x/sys/unix"
)

// withoutNamespaces returns a seccomp filter for bwrap that prevents a process from creating user
// namespaces. In its own user namespace, a process has all capabilities and can reach more parts of
// the kernel.
func withoutNamespaces() (string, error) {
	arch, ok := map[string]uint32{"amd64": unix.AUDIT_ARCH_X86_64, "arm64": unix.AUDIT_ARCH_AARCH64}[runtime.GOARCH]
	if !ok {
		return "", fmt.Errorf("on %s the sandbox needs bubblewrap 0.8.0 or newer", runtime.GOARCH)
	}
	const (
		load   = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS
		equal  = unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
		above  = unix.BPF_JMP | unix.BPF_JGT | unix.BPF_K
		hasBit = unix.BPF_JMP | unix.BPF_JSET | unix.BPF_K
		reply  = unix.BPF_RET | unix.BPF_K

		// Offsets in struct seccomp_data.
		number        = 0
		architecture  = 4
		firstArgument = 16

		x32 = 0x40000000 // the first number of the second set of system calls on amd64
	)
	// Jt and Jf are the numbers of lines to skip if the condition is true and if it is false.
	program := []unix.SockFilter{
		{Code: load, K: architecture},
		{Code: equal, K: arch, Jf: 8},
		{Code: load, K: number},
		{Code: above, K: x32 - 1, Jt: 6},
		{Code: equal, K: unix.SYS_CLONE3, Jt: 6},
		{Code: equal, K: unix.SYS_CLONE, Jt: 1},
		{Code: equal, K: unix.SYS_UNSHARE, Jf: 2},
		{Code: load, K: firstArgument},
		{Code: hasBit, K: unix.CLONE_NEWUSER, Jt: 1},
		{Code: reply, K: unix.SECCOMP_RET_ALLOW},
		{Code: reply, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)},
		// A filter cannot read the flags of clone3. After this error, the C library calls clone.
		{Code: reply, K: unix.SECCOMP_RET_ERRNO | uint32(unix.ENOSYS)},
	}
	text, err := binary.Append(nil, binary.NativeEndian, program)
	return string(text), err
}
