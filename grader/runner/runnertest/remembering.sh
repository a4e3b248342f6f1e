# Stands in for go or git, and asks the real program each question only once. Remember sets the variables real and course.

# The course doesn't change during a test, but a copy of the toy course may. Everywhere else, nothing is remembered.
if [ . -ef "$course" ]; then
	files() { :; }
elif [ -f go.mod ] && read -r _ module <go.mod && [ "$module" = toycourse ]; then
	files() { find . \( -name '*.go' -o -name 'go.*' \) -exec cksum {} +; }
else
	exec "$real" "$@"
fi

# answer_to prints the name of the file that answers the question on its standard input.
answer_to() { echo "$0.$({ cat; files; env | grep -E '^(C?GO|CC)' | grep -v ^GOTMPDIR=; } | sort | cksum)"; }

case $* in
env* | list*' -deps -test -f '* | *' log '*)
	answer=$(echo "$*" | answer_to)
	[ -e "$answer" ] || { "$real" "$@" >"$answer.$$" && mv "$answer.$$" "$answer"; } || exit
	exec cat "$answer"
	;;
'test -c '*' -overlay='*' -o '*) # the overlay and its files are in a new folder for each build
	flags= overlay= binary= previous=
	for argument; do
		case $previous,$argument in
		*,-overlay=*) overlay=${argument#*=} ;;
		-o,*) binary=$argument ;;
		*) flags="$flags $argument" ;;
		esac
		previous=$argument
	done
	answer=$({ # a binary contains the course's path
		echo "$PWD $flags"
		sed -n 's/^[[:space:]]*"\(.*\)": "\(.*\)",*$/\1|\2/p' "$overlay" | while IFS='|' read -r place by; do
			echo "$place $([ -z "$by" ] || cksum <"$by" || echo "unread by $$")"
		done
	} | answer_to)
	[ ! -e "$answer" ] || exec cp "$answer" "$binary"
	"$real" "$@" && cp "$binary" "$answer.$$" && mv "$answer.$$" "$answer"
	;;
*) exec "$real" "$@" ;;
esac
