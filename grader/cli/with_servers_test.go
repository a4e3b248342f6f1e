//go:build !maketest

package cli

import _ "distlabs/grader/runner/store/postgres"
