//go:build !maketest

package cli

// make test skips the tests with a database server, and sets the tag so that it needn't download or compile the driver.
import _ "distlabs/grader/store/server"
