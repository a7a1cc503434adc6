# shellcheck shell=bash
# Messages, timed phases, and running commands in the caller's directory or in the background.

say() {
  if [ -t 2 ]; then printf '\033[1m== %s\033[0m\n' "$*" >&2; else printf '== %s\n' "$*" >&2; fi
}

die() { printf './dev: %s\n' "$*" >&2; exit 1; }

phase_names=()
phase_starts=()

phase() {  # NAME: starts a phase, which lasts until the next one or the end of the script
  say "$1"
  phase_names+=("$1")
  phase_starts+=("$SECONDS")
  trap at_exit EXIT
}

print_duration() { printf '%5d:%02d  %s\n' $(($1 / 60)) $(($1 % 60)) "$2" >&2; }  # SECONDS NAME

print_phases() {  # EXIT_STATUS
  [ ${#phase_names[@]} -gt 0 ] || return 0
  local index
  [ "$1" = 0 ] || phase_names[-1]+=" (FAILED)"
  phase_starts+=("$SECONDS")
  say "minutes and seconds of each phase"
  for index in "${!phase_names[@]}"; do
    print_duration $((phase_starts[index + 1] - phase_starts[index])) "${phase_names[index]}"
  done
  print_duration "$SECONDS" total
}

at_exit() {
  print_phases $?
  [ -z "${beside:-}" ] || kill -- "-$beside" 2>/dev/null || true
}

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
  trap at_exit EXIT
}

end_beside() {  # waits for it, shows what it has printed, and fails if it has
  local failed=
  wait "$beside" || failed=1
  beside=
  cat build/beside.log
  [ -z "$failed" ]
}

# Thousands of lines may have come since, and of a CI's output only the end is kept.
die_of_beside() {  # WHY
  say "last lines of build/beside.log"
  tail -n 80 build/beside.log | cut -c1-300 >&2
  die "$1"
}
