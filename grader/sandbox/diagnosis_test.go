package sandbox

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// Errors of bubblewrap and of this package.
var (
	missing    = &Failure{"bubblewrap", &exec.Error{Name: "bwrap", Err: exec.ErrNotFound}}
	loopback   = &Failure{"bubblewrap", errors.New("bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted")}
	uidMap     = &Failure{"bubblewrap", errors.New("bwrap: setting up uid map: Permission denied")}
	slave      = &Failure{"bubblewrap", errors.New("bwrap: Failed to make / slave: Permission denied")}
	maskedProc = &Failure{"bubblewrap",
		errors.New("bwrap: Can't mount proc on /newroot/proc: Operation not permitted")}
	creating = &Failure{"bubblewrap", errors.New("bwrap: No permissions to create new namespace, " +
		"likely because the kernel does not allow non-privileged user namespaces")}
	usedUp      = &Failure{"bubblewrap", errors.New("bwrap: Creating new namespace failed: No space left on device")}
	unreachable = &Failure{"bubblewrap",
		errors.New("bwrap: Can't find source path /root/tmp/grader-1/true: Permission denied")}
	option      = &Failure{"bubblewrap", errors.New("bwrap: Unknown option --unshare-all")}
	fullDisk    = &Failure{"bubblewrap", &os.PathError{Op: "mkdir", Path: "/tmp/grader-try-1", Err: syscall.ENOSPC}}
	mountDenied = &Failure{"namespaces", errors.New("the sandbox cannot be created: mount  on /: permission denied")}
	cloneDenied = &Failure{"namespaces", &os.PathError{Op: "fork/exec", Path: "/bin/grader", Err: syscall.EPERM}}
	cloneUsedUp = &Failure{"namespaces", &os.PathError{Op: "fork/exec", Path: "/bin/grader", Err: syscall.ENOSPC}}
	noLandlock  = &Failure{"namespaces", fmt.Errorf("the kernel has no Landlock: %w", syscall.EOPNOTSUPP)}
	oldKernel   = &Failure{"namespaces", fmt.Errorf("the kernel has no Landlock: %w", syscall.ENOSYS)}
)

// The diagnosis depends on the errors of the sandboxes and on some files of the machine.
func TestDiagnosis(t *testing.T) {
	ubuntu := map[string]string{appArmorSwitch: "1\n", "etc/os-release": "ID=ubuntu\nID_LIKE=debian\n"}
	docker := map[string]string{".dockerenv": "", appArmorSwitch: "1\n"}
	for _, c := range []struct {
		name    string
		machine Machine
		files   map[string]string
		tried   []*Failure
		cause   Cause
		line    string // a part of what the user should type
	}{
		{
			name:    "Ubuntu 24.04",
			machine: Machine{User: 1000},
			files:   ubuntu,
			tried:   []*Failure{loopback, mountDenied},
			cause:   AppArmor,
			line:    "sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict",
		},
		{
			name:    "Ubuntu 24.04, another version",
			machine: Machine{User: 1000},
			files:   ubuntu,
			tried:   []*Failure{uidMap, cloneDenied},
			cause:   AppArmor,
			line:    "bwrap-userns-restrict",
		},
		{
			name:    "Ubuntu 24.04 without bubblewrap",
			machine: Machine{User: 1000},
			files:   ubuntu,
			tried:   []*Failure{missing, mountDenied},
			cause:   AppArmor,
			line:    "sudo apt install bubblewrap",
		},
		{
			name:    "Ubuntu 24.04, namespaces",
			machine: Machine{User: 1000, Program: "/opt/grader"},
			files:   ubuntu,
			tried:   []*Failure{mountDenied},
			cause:   AppArmor,
			line:    `"/opt/grader" flags=(unconfined) { userns, }`,
		},
		{
			name:    "Ubuntu 24.04, namespaces, go run",
			machine: Machine{User: 1000, Program: "/tmp/go-build1/b001/exe/grader"},
			files:   ubuntu,
			tried:   []*Failure{mountDenied},
			cause:   AppArmor,
			line:    "go build",
		},
		{
			name:    "the limit is 0",
			machine: Machine{User: 1000},
			files:   map[string]string{maxNamespaces: "0\n"},
			tried:   []*Failure{usedUp, cloneUsedUp},
			cause:   NoNamespacesLeft,
			line:    "sudo sysctl -w user.max_user_namespaces=10000",
		},
		{
			name:    "the limit is reached",
			machine: Machine{},
			files:   map[string]string{maxNamespaces: "15000\n"},
			tried:   []*Failure{missing, cloneUsedUp},
			cause:   NoNamespacesLeft,
			line:    "sysctl -w user.max_user_namespaces=30000",
		},
		{name: "a full disk", machine: Machine{}, tried: []*Failure{fullDisk}, cause: UnknownCause},
		{
			name:    "Debian's switch",
			machine: Machine{User: 1000},
			files:   map[string]string{debianSwitch: "0\n"},
			tried:   []*Failure{creating, cloneDenied},
			cause:   NamespacesForRoot,
			line:    "kernel.unprivileged_userns_clone=1",
		},
		{
			name:    "Docker",
			machine: Machine{},
			files:   docker,
			tried:   []*Failure{creating, cloneDenied},
			cause:   ClosedContainer,
			line:    `docker run --user "$(id -u):$(id -g)" --cap-drop ALL --security-opt seccomp=unconfined`,
		},
		{
			name:    "Docker with its AppArmor profile",
			machine: Machine{User: 1000},
			files:   docker,
			tried:   []*Failure{slave, mountDenied},
			cause:   ClosedContainer,
			line:    "apparmor=unconfined",
		},
		{
			name:    "Docker with masked paths",
			machine: Machine{},
			files:   docker,
			tried:   []*Failure{maskedProc, noLandlock},
			cause:   ClosedContainer,
			line:    "systempaths=unconfined",
		},
		{
			name:    "containerd",
			machine: Machine{},
			files:   map[string]string{"proc/1/cgroup": "1:name=systemd:/system.slice/containerd.service/x\n"},
			tried:   []*Failure{creating},
			cause:   ClosedContainer,
			line:    "docker run",
		},
		{
			name:    "Podman",
			machine: Machine{},
			files:   map[string]string{podmanMark: ""},
			tried:   []*Failure{creating},
			cause:   ClosedContainer,
			line:    "unmask=ALL",
		},
		{
			name:    "Kubernetes",
			machine: Machine{Kubernetes: true},
			tried:   []*Failure{missing, cloneDenied},
			cause:   ClosedContainer,
			line:    "appArmorProfile: {type: Unconfined}",
		},
		{
			name:    "Kubernetes without root",
			machine: Machine{User: 1000, Kubernetes: true},
			tried:   []*Failure{maskedProc, mountDenied},
			cause:   ClosedContainer,
			line:    "runAsUser: 0",
		},
		{
			name:    "Kubernetes without Landlock",
			machine: Machine{Kubernetes: true},
			tried:   []*Failure{maskedProc, noLandlock},
			cause:   MaskedProc,
			line:    "/sys/kernel/security/lsm",
		},
		{
			name:    "a closed folder for temporary files",
			machine: Machine{},
			files:   ubuntu,
			tried:   []*Failure{unreachable, noLandlock},
			cause:   ClosedFolder,
			line:    "export TMPDIR=",
		},
		{
			name:    "an old bubblewrap",
			machine: Machine{},
			tried:   []*Failure{option, noLandlock},
			cause:   OldBubblewrap,
			line:    "bubblewrap/releases",
		},
		{
			name:    "no Landlock on Debian",
			machine: Machine{User: 1000},
			files:   map[string]string{"etc/os-release": "NAME=x\nID=debian\n"},
			tried:   []*Failure{missing, noLandlock},
			cause:   NotInstalled,
			line:    "sudo apt install bubblewrap util-linux",
		},
		{
			name:    "an old kernel on RHEL",
			machine: Machine{},
			files:   map[string]string{"etc/os-release": "ID=\"rhel\"\nID_LIKE=\"fedora\"\n"},
			tried:   []*Failure{oldKernel},
			cause:   OldKernel,
			line:    "dnf install bubblewrap",
		},
		{
			name:    "another distribution",
			machine: Machine{},
			files:   map[string]string{"etc/os-release": "ID=other\nURL=https://arch.example\n"},
			tried:   []*Failure{missing},
			cause:   NotInstalled,
		},
		{
			name:    "macOS",
			machine: Machine{System: "darwin"},
			tried:   []*Failure{missing},
			cause:   NotLinux,
			line:    "docker run",
		},
		{name: "no known sign", machine: Machine{}, tried: []*Failure{loopback}, cause: UnknownCause},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.machine.Root = t.TempDir()
			if c.machine.System == "" {
				c.machine.System = "linux"
			}
			for name, text := range c.files {
				path := filepath.Join(c.machine.Root, name)
				require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
				require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
			}
			u := c.machine.Diagnose(c.tried...)
			require.Equal(t, c.cause, u.Cause)
			require.Contains(t, strings.Join(u.Lines, "\n"), c.line)
			require.Equal(t, c.line == "", len(u.Lines) == 0)
			for _, f := range c.tried {
				require.ErrorContains(t, u, f.Error())
			}
		})
	}
}
