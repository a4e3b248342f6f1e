package store

import "os"

// AddressVariable is the environment variable that holds the database's address. Unlike a flag, it does not
// show the password in the list of processes.
const AddressVariable = "GRADER_DB"

// ForgetAddress removes the database's address and PGPASSWORD from the environment, so that the grader's
// child processes do not inherit them.
func ForgetAddress() {
	for _, name := range []string{AddressVariable, "PGPASSWORD"} {
		os.Unsetenv(name)
	}
}
