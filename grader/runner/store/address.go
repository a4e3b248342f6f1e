package store

import (
	"errors"
	"net/url"
	"os"
	"regexp"
	"strings"
)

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

// IsServer reports whether address is a PostgreSQL URL.
func IsServer(address string) bool {
	return strings.HasPrefix(address, "postgres://") || strings.HasPrefix(address, "postgresql://")
}

var (
	// otherServer matches the other ways to name a server, which would become file names.
	otherServer = regexp.MustCompile(`(?i)password\s*=|://|:[^/\\]*@`)

	// passwordInQuery also matches sslpassword.
	passwordInQuery = regexp.MustCompile(`(?i)(password=)[^&]*`)

	// strayAt matches a URL whose password has an unescaped delimiter, so that a part of it counts as the host or the path.
	strayAt = regexp.MustCompile(`^\w+://[^/?#]*[/?#][^=]*@`)
)

// CheckAddress returns an error if an address may contain a password that [Public] wouldn't find.
func CheckAddress(address string) error {
	isValid := !otherServer.MatchString(address)
	if IsServer(address) {
		_, err := url.Parse(address)
		isValid = err == nil && !strayAt.MatchString(address)
	}
	if !isValid {
		return errors.New("the database must be a file, or a URL such as postgres://USER:PASSWORD@HOST/NAME. In the " +
			"password, write special characters as in any URL, for example %2F for / and %25 for %")
	}
	return nil
}

// Public returns an address without its password.
func Public(address string) string {
	if !IsServer(address) {
		return address
	}
	if CheckAddress(address) != nil {
		return "postgres://…"
	}
	u, _ := url.Parse(address)                                             // it has been checked
	u.RawQuery = passwordInQuery.ReplaceAllString(u.RawQuery, "${1}xxxxx") // as Redacted does
	return u.Redacted()
}
