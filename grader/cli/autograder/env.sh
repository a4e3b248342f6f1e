# Variables for setup.sh and run_autograder: the place of Go and its caches.
own_go="$AUTOGRADER/cache/{{.Go}}"
export PATH="$own_go/bin:$PATH:/usr/local/go/bin"
export GOTOOLCHAIN=local
export GOMODCACHE="${GOMODCACHE:-$AUTOGRADER/cache/modules}"
export GOCACHE="${GOCACHE:-$AUTOGRADER/cache/build}"
