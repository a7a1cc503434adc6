# shellcheck shell=bash
# Messages, and running commands in the caller's directory or in the background.

say() {
  if [ -t 2 ]; then printf '\033[1m== %s\033[0m\n' "$*" >&2; else printf '== %s\n' "$*" >&2; fi
}

die() { printf './dev: %s\n' "$*" >&2; exit 1; }

# Files among the arguments are seen from where this was called.
exec_there() {  # PROGRAM [its arguments]
  cd "${called_from:?}" || exit
  exec "$@"
}

begin_beside() {  # COMMAND [its arguments]: ends with this script, if need be
  mkdir -p build
  set -m  # a process group of its own
  "$@" </dev/null >build/beside.log 2>&1 &
  set +m
  beside=$!
  trap 'kill -- "-$beside" 2>/dev/null || true' EXIT
}

end_beside() {  # waits for it, shows what it has printed, and fails if it has
  local failed=
  wait "$beside" || failed=1
  trap - EXIT
  cat build/beside.log
  [ -z "$failed" ]
}

# Thousands of lines may have come since, and of a CI's output only the end is kept.
die_of_beside() {  # WHY
  say "last lines of build/beside.log"
  tail -n 80 build/beside.log | cut -c1-300 >&2
  die "$1"
}
