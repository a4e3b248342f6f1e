package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"

	"distlabs/grader/internal/disk"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
	"distlabs/labrpc/tool/computer"
	"distlabs/labrpc/tool/goversion"
)

// Only gradings over several computers need PostgreSQL. Its packages compile slowly, so the grader contains
// them only if it is built with the tag servers. A grader without them executes grader-servers, which has that tag.

// serversTag is the flag of go build that adds PostgreSQL.
const serversTag = "-tags=servers"

// serversProgram is the name of a grader that is built with serversTag. make install puts it next to the grader.
const serversProgram = "grader-servers"

// A databaseCommand uses a database whose address is a flag.
type databaseCommand interface{ database() string }

func (b *batchCommand) database() string { return b.DB }

func (w *workerCommand) database() string { return w.DB }

func (s *statusCommand) database() string { return s.DB }

func (a *autogradeCommand) database() string { return a.DB }

func (r *regradeCommand) database() string { return cmp.Or(r.DB, os.Getenv(store.AddressVariable)) }

func (k *correctCommand) database() string { return cmp.Or(k.DB, os.Getenv(store.AddressVariable)) }

// continueWithServers replaces this process with grader-servers if the command uses a database server that this
// program cannot open.
func continueWithServers(command any, course string) error {
	c, ok := command.(databaseCommand)
	if !ok || store.OpensServers() || !store.IsServer(c.database()) {
		return nil
	}
	program, err := programWithServers(course)
	if err != nil {
		return fmt.Errorf("%s is a server, which requires the grader-servers program: %w.\nTo use servers on a "+
			"computer without Go, build the grader with go build %s ./grader",
			store.Public(c.database()), err, serversTag)
	}
	return syscall.Exec(program, append([]string{program}, os.Args[1:]...), os.Environ())
}

// programWithServers returns the path of grader-servers. If it was not installed with this program, it is built
// from the course or, without a course, from this program's source code.
func programWithServers(named string) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	if self, err := filepath.EvalSymlinks(self); err == nil {
		if installed := filepath.Join(filepath.Dir(self), serversProgram); disk.Exists(installed) {
			return installed, nil
		}
	}
	root, err := locateCourse(named, ".", self)
	if err != nil {
		_, source, _, _ := runtime.Caller(0)
		if root = filepath.Join(filepath.Dir(source), "../.."); !isCourse(root) {
			return "", err
		}
	}
	work, err := workFolder(&runner.Course{Root: root})
	if err == nil {
		work, err = filepath.Abs(work)
	}
	if err != nil {
		return "", err
	}
	program := filepath.Join(work, "bin", serversProgram)
	defer computer.Compiling("the PostgreSQL packages")()
	build := exec.Command("go", "build", "-buildvcs=false", serversTag, "-o", program, "./grader")
	build.Dir = root
	build.Stderr = os.Stderr
	if err := build.Run(); err != nil {
		return "", goversion.ExplainToStaff(errors.Join(errors.New("go cannot build it"), err))
	}
	return program, nil
}
