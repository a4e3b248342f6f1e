//go:build servers

package cli

import _ "distlabs/grader/runner/store/postgres" // for gradings over several computers; see programWithServers
