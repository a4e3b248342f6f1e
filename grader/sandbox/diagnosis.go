package sandbox

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// A Cause is a reason why no sandbox works on a machine. If the sandboxes fail for different causes, the
// lowest Cause is the one to fix.
type Cause int

const (
	NotLinux          Cause = iota // sandboxes need Linux
	ClosedFolder                   // the sandbox's users cannot reach their files
	ClosedContainer                // the grader's container may not create namespaces
	MaskedProc                     // a pod may mount no new /proc for bubblewrap, and the node has no Landlock
	NoNamespacesLeft               // the kernel's limit of user namespaces is 0, or reached
	NamespacesForRoot              // Debian's kernel.unprivileged_userns_clone is 0
	AppArmor                       // AppArmor allows namespaces only to programs with a profile
	NotInstalled                   // bwrap or prlimit is missing
	OldBubblewrap                  // bwrap lacks an option
	OldKernel                      // the kernel lacks Landlock
	UnknownCause                   // the error was not recognized
)

// A Failure is the error of one sandbox.
type Failure struct {
	Tier string // bubblewrap or namespaces
	Err  error
}

func (f *Failure) Error() string { return f.Tier + ": " + f.Err.Error() }

// An Unavailable error means that no sandbox works on this machine. Its text gives the cause, the commands
// that fix it, and each sandbox's error.
type Unavailable struct {
	Cause  Cause
	Reason string     // describes Cause
	Advice string     // what to do
	Lines  []string   // the commands or configuration lines that carry out Advice
	Tried  []*Failure // the error of each sandbox that was tried
}

func (u *Unavailable) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s.\n%s", u.Reason, u.Advice)
	if len(u.Lines) > 0 {
		b.WriteString(":\n    " + strings.Join(u.Lines, "\n    "))
	}
	b.WriteString("\nErrors:")
	for _, err := range u.Tried {
		b.WriteString("\n    " + err.Error())
	}
	return b.String()
}

// A Machine describes the computer that [Machine.Diagnose] examines.
type Machine struct {
	System     string // the value of runtime.GOOS
	Root       string // the folder with /proc, /etc and so on
	User       int    // the grader's user id
	Program    string // the path of the grader
	Kubernetes bool   // the grader runs in a pod
}

func thisMachine() Machine {
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	return Machine{
		System:     runtime.GOOS,
		Root:       "/",
		User:       os.Getuid(),
		Program:    program,
		Kubernetes: os.Getenv("KUBERNETES_SERVICE_HOST") != "",
	}
}

// read returns the contents of a file of the machine, or "" if it does not exist.
func (m Machine) read(name string) string {
	text, _ := os.ReadFile(filepath.Join(m.Root, name))
	return strings.TrimSpace(string(text))
}

func (m Machine) has(name string) bool {
	_, err := os.Stat(filepath.Join(m.Root, name))
	return err == nil
}

const (
	maxNamespaces  = "proc/sys/user/max_user_namespaces"
	debianSwitch   = "proc/sys/kernel/unprivileged_userns_clone"
	appArmorSwitch = "proc/sys/kernel/apparmor_restrict_unprivileged_userns"
	podmanMark     = "run/.containerenv"
)

var containerGroup = regexp.MustCompile(`docker|containerd|kubepods|libpod`)

func (m Machine) inContainer() bool {
	return m.Kubernetes || m.has(".dockerenv") || m.has(podmanMark) ||
		containerGroup.MatchString(m.read("proc/1/cgroup"))
}

// causeOf returns the cause of the error of a sandbox.
func (m Machine) causeOf(err error) Cause {
	text := strings.ToLower(err.Error())
	reports := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(text, w) })
	}
	switch {
	case m.System != "linux":
		return NotLinux
	case errors.Is(err, exec.ErrNotFound):
		return NotInstalled
	case reports("unknown option"):
		return OldBubblewrap
	case reports("can't find source path", "lchown"):
		return ClosedFolder
	// A full disk gives the same error without these words.
	case reports("no space left on device", "enospc") && reports("namespace", "fork/exec"):
		return NoNamespacesLeft
	case reports("function not implemented", "no landlock: operation not supported"):
		return OldKernel
	case !reports("operation not permitted", "permission denied", "no permissions"):
		return UnknownCause
	case m.User != 0 && m.read(debianSwitch) == "0":
		return NamespacesForRoot
	case m.Kubernetes && reports("can't mount proc"):
		return MaskedProc
	case m.inContainer():
		return ClosedContainer
	case m.read(appArmorSwitch) == "1":
		return AppArmor
	}
	return UnknownCause
}

// Diagnose determines why the sandboxes failed, and how to fix it.
func (m Machine) Diagnose(tried ...*Failure) *Unavailable {
	u := &Unavailable{Cause: UnknownCause, Tried: tried}
	for _, f := range tried {
		u.Cause = min(u.Cause, m.causeOf(f.Err))
	}
	switch u.Cause {
	case NotLinux:
		u.Reason = "a sandbox needs Linux, but this system is " + m.System
		u.Advice = "Run the grader in a Linux container"
		u.Lines = []string{
			`printf 'FROM golang:1.27\nRUN apt-get update && apt-get install -y bubblewrap\n' | docker build -t distlabs -`,
			"docker run --rm -it " + dockerRights + ` -v "${PWD}:${PWD}" -w "${PWD}" ` +
				"-v distlabs-go:/go -e HOME=/go -e GRADER_SALT distlabs bash",
		}
	case ClosedFolder:
		u.Reason = "the user accounts that run the tests cannot access the temporary folder"
		u.Advice = "Use a folder that all users can access, or do not run the grader as root"
		u.Lines = []string{"mkdir -p -m 755 /srv/grader", "export TMPDIR=/srv/grader"}
	case ClosedContainer:
		u.Reason = "this container is not allowed to create namespaces"
		u.Advice = "Start it with these options (grader/docs/sandboxes.md has others for Ubuntu 24.04 and rootless Podman)"
		u.Lines = []string{"docker run " + dockerRights}
		if m.Kubernetes {
			u.Advice = "Allow this for the container in the pod's manifest"
			u.Lines = []string{
				"securityContext:",
				"  runAsUser: 0",
				"  appArmorProfile: {type: Unconfined}",
				"  seccompProfile: {type: Unconfined}",
				"  capabilities: {add: [SYS_ADMIN]}",
			}
		} else if m.has(podmanMark) {
			u.Lines = []string{"podman run " + strings.Replace(dockerRights, "systempaths=unconfined", "unmask=ALL", 1)}
		}
	case MaskedProc:
		u.Reason = "in a pod, bubblewrap cannot confine the compiler, and the other sandbox needs a node with Landlock"
		u.Advice = "Use -sandbox auto on a node that runs Linux 5.13 or newer and lists landlock in this file"
		u.Lines = []string{"/sys/kernel/security/lsm"}
	case NoNamespacesLeft:
		now, _ := strconv.Atoi(m.read(maxNamespaces)) // 0 if there is no such file
		u.Reason = fmt.Sprintf("the kernel has reached its limit of %d user namespaces", now)
		u.Advice = "Raise the limit"
		u.Lines = []string{m.asRoot(fmt.Sprintf("sysctl -w user.max_user_namespaces=%d", max(2*now, 10_000)))}
	case NamespacesForRoot:
		u.Reason = "only root can create namespaces on this machine"
		u.Advice = "Allow it for all users, or run the grader as root"
		u.Lines = []string{m.asRoot("sysctl -w kernel.unprivileged_userns_clone=1")}
	case AppArmor:
		u.Reason = "AppArmor only lets programs create namespaces if they have a profile"
		triedBubblewrap := slices.ContainsFunc(tried, func(f *Failure) bool { return f.Tier == "bubblewrap" })
		u.Advice, u.Lines = m.appArmorProfile(triedBubblewrap)
	case NotInstalled:
		u.Reason = "a program that the sandbox needs is not installed"
		u.Advice, u.Lines = m.install()
	case OldBubblewrap:
		u.Reason = "the installed bubblewrap is too old"
		u.Advice = "Install version 0.4.0 or newer"
		u.Lines = []string{"https://github.com/containers/bubblewrap/releases"}
	case OldKernel:
		u.Reason = "the kernel does not support Landlock, which was added in Linux 5.13"
		u.Advice, u.Lines = m.install()
	default:
		u.Reason = "the cause is unknown"
		u.Advice = "See grader/docs/sandboxes.md for the sandbox requirements"
	}
	return u
}

// appArmorProfile returns how to load a profile for bubblewrap or for the grader itself.
func (m Machine) appArmorProfile(bubblewrap bool) (advice string, lines []string) {
	if bubblewrap {
		const profile = "bwrap-userns-restrict"
		return "Load the profile for bubblewrap, or run the grader as root", []string{
			m.asRoot("apt install bubblewrap apparmor-profiles"),
			m.asRoot("install -m 644 /usr/share/apparmor/extra-profiles/" + profile + " /etc/apparmor.d/"),
			m.asRoot("apparmor_parser -r /etc/apparmor.d/" + profile),
		}
	}
	if strings.Contains(m.Program, "go-build") {
		return "Build the grader first, because a profile applies to a fixed path and go run uses a new path each time",
			[]string{"go build -o ~/distlabs-grader ./grader", "~/distlabs-grader selftest -sandbox namespaces"}
	}
	return "Load a profile for the grader, or run it as root", []string{
		m.asRoot("tee /etc/apparmor.d/distlabs-grader <<END"),
		"abi <abi/4.0>,",
		`profile distlabs-grader "` + m.Program + `" flags=(unconfined) { userns, }`,
		"END",
		m.asRoot("apparmor_parser -r /etc/apparmor.d/distlabs-grader"),
	}
}

// dockerRights are the options with which a container may create namespaces.
const dockerRights = `--user "$(id -u):$(id -g)" --cap-drop ALL --security-opt seccomp=unconfined ` +
	"--security-opt apparmor=unconfined --security-opt systempaths=unconfined"

func (m Machine) asRoot(command string) string {
	if m.User == 0 {
		return command
	}
	return "sudo " + command
}

var distribution = regexp.MustCompile(`(?m)^ID(?:_LIKE)?=.*\b(debian|fedora|rhel|suse|arch|alpine)\b`)

func (m Machine) install() (advice string, lines []string) {
	advice = "Install the bubblewrap and util-linux packages"
	found := distribution.FindStringSubmatch(m.read("etc/os-release"))
	if found == nil {
		return advice, nil
	}
	with := map[string]string{
		"debian": "apt install",
		"suse":   "zypper install",
		"arch":   "pacman -S",
		"alpine": "apk add",
	}[found[1]]
	return advice, []string{m.asRoot(cmp.Or(with, "dnf install") + " bubblewrap util-linux")}
}
