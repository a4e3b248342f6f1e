#!/usr/bin/env bash
# Prepares the image: installs a C compiler for the race detector, bubblewrap and
# {{.Go}}. Then it grades the stubs. This downloads and compiles everything that
# submissions need, and shows whether the image works and no stub is solved.
set -euo pipefail
export AUTOGRADER="${AUTOGRADER:-/autograder}"
. "$AUTOGRADER/source/env.sh"

missing=()
command -v gcc >/dev/null || missing+=(gcc libc6-dev)
command -v curl >/dev/null || missing+=(curl ca-certificates)
command -v bwrap >/dev/null || missing+=(bubblewrap)
if [ ${#missing[@]} -gt 0 ]; then
	apt-get update
	DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}"
fi
if [ "$(go env GOVERSION 2>/dev/null)" != "{{.Go}}" ]; then
	rm -rf "$own_go" "$own_go.new"
	mkdir -p "$own_go.new"
	curl -fsSL "https://go.dev/dl/{{.Go}}.linux-amd64.tar.gz" | tar -xz -C "$own_go.new" --strip-components=1
	mv "$own_go.new" "$own_go"
fi

cd "$AUTOGRADER/source/course"
mkdir -p ../stubs
cp -r {{range .Labs}}{{.}} {{end}}../stubs
../grader autograde -lab {{.Lab}}{{with .Parts}} -parts {{.}}{{end}} -runs 2 -budget 0 -unsafe -db ../grader.db ../stubs ../stubs.json

# Go deletes cache entries that haven't been used for five days, but every submission starts from this image.
if [ -d "$AUTOGRADER/cache/build" ]; then
	find "$AUTOGRADER/cache/build" -exec touch -t "$(($(date +%Y) + 5))01010000" {} +
fi
