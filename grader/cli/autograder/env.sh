# Variables for setup.sh and run_autograder: the place of Go and its caches.
export PATH="/usr/local/go/bin:$PATH"
export GOTOOLCHAIN=local
export GOMODCACHE="${GOMODCACHE:-$AUTOGRADER/cache/modules}"
export GOCACHE="${GOCACHE:-$AUTOGRADER/cache/build}"
