//go:build servers

package cli

import _ "distlabs/grader/store/server" // for gradings over several computers; see programWithServers
