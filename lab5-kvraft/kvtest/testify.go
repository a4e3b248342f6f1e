//go:build testify

package kvtest

// This file keeps testify in go.mod, so that students' own tests can import it. Our tests of the lab do not: it imports
// net/http, which takes long to compile and to link.

import _ "github.com/stretchr/testify/require"
