// Package storetest starts PostgreSQL servers for tests.
package storetest

import (
	"bytes"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
)

// A Server is a PostgreSQL server that runs until the end of a test.
type Server struct {
	Address string // the address of its database, which is empty at first

	t        testing.TB
	bin, dir string
	as       *syscall.Credential
	runs     bool
}

// Postgres starts a server that listens only on a Unix socket in its own folder. It skips the test if
// PostgreSQL is not installed.
//
// PostgreSQL refuses to run as root. If the test runs as root, the server runs as the user postgres.
func Postgres(t testing.TB) *Server {
	t.Helper()
	if testing.Short() {
		t.Skip("starts PostgreSQL; make test-all runs it")
	}
	bin := folder()
	if bin == "" {
		t.Skip("PostgreSQL is not installed: initdb and pg_ctl are neither on the path nor below /usr/lib/postgresql")
	}
	dir, err := os.MkdirTemp("", "pg") // a socket's path is short
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	s := &Server{Address: "postgres://grader@/postgres?" + url.Values{"host": {dir}}.Encode(), t: t, bin: bin, dir: dir}
	if os.Getuid() == 0 {
		u, err := user.Lookup("postgres")
		if err != nil {
			t.Skipf("PostgreSQL does not run as root, and there is no user for it: %v", err)
		}
		uid, _ := strconv.Atoi(u.Uid) // both are numbers on unix
		gid, _ := strconv.Atoi(u.Gid)
		s.as = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		if err := os.Chown(dir, uid, gid); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.run("initdb", "-D", s.data(), "-U", "grader", "--auth=trust",
		"--no-sync", "-E", "UTF8", "--no-locale"); err != nil {
		t.Fatal(err)
	}
	s.Start()
	t.Cleanup(func() {
		if s.runs {
			s.Die()
		}
	})
	return s
}

// Start restarts the server after [Server.Die].
func (s *Server) Start() {
	s.t.Helper()
	options := fmt.Sprintf("-c listen_addresses='' -c unix_socket_directories='%s' -c fsync=off -c max_connections=60",
		s.dir)
	log := filepath.Join(s.dir, "log")
	if err := s.run("pg_ctl", "-D", s.data(), "-w", "-l", log, "-o", options, "start"); err != nil {
		text, _ := os.ReadFile(log) // it may be missing
		s.t.Fatalf("%v\n%s", err, text)
	}
	s.runs = true
}

// Die stops the server as a crash would.
func (s *Server) Die() {
	s.t.Helper()
	s.runs = false
	if err := s.run("pg_ctl", "-D", s.data(), "-w", "-m", "immediate", "stop"); err != nil {
		s.t.Error(err)
	}
}

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

// run runs a program of PostgreSQL.
func (s *Server) run(program string, args ...string) error {
	cmd := exec.Command(filepath.Join(s.bin, program), args...)
	cmd.Dir = s.dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.as}
	// Not a pipe: the server would hold it open.
	output, err := os.Create(filepath.Join(s.dir, program+".output"))
	if err != nil {
		return err
	}
	defer output.Close()
	cmd.Stdout, cmd.Stderr = output, output
	if err := cmd.Run(); err != nil {
		text, _ := os.ReadFile(output.Name()) // the error is enough without it
		return fmt.Errorf("%s: %w\n%s", program, err, bytes.TrimSpace(text))
	}
	return nil
}

// folder returns the folder with PostgreSQL's programs, or "". It prefers the version in the PATH, then the newest.
func folder() string {
	places, _ := filepath.Glob("/usr/lib/postgresql/*/bin") // the pattern is well formed
	slices.Reverse(places)
	if path, err := exec.LookPath("pg_ctl"); err == nil {
		places = slices.Insert(places, 0, filepath.Dir(path))
	}
	for _, dir := range places {
		_, noServer := exec.LookPath(filepath.Join(dir, "pg_ctl"))
		if _, err := exec.LookPath(filepath.Join(dir, "initdb")); err == nil && noServer == nil {
			return dir
		}
	}
	return ""
}
