# shellcheck shell=bash
# Runs named steps, and skips those that have already passed on the same sources.
# The step NAME is the function step_NAME. Results and logs are kept in build/checks/SOURCE_ID.

# A hash of all files that git does not ignore, whether or not they are committed.
source_id() (
  export GIT_INDEX_FILE=$PWD/build/checks/index.$BASHPID
  trap 'rm -f "$GIT_INDEX_FILE"' EXIT
  git read-tree HEAD && git add --all . ':!*.pyc' && git write-tree | cut -c1-12
)

resume_ctest() {  # BUILD_FOLDER [ctest arguments]; a step may call this once
  python3 "$(dirname "${BASH_SOURCE[0]}")/resume_ctest.py" "$step_record" "$@"
}

# Do not call this in a condition: bash would then let the step continue after a failed command.
run_step() {  # SOURCE_ID STEP
  local step_record=$PWD/build/checks/$1/$2 started=$SECONDS result
  if grep -qs '^passed' "$step_record.result"; then return; fi
  say "step $2"
  echo interrupted >"$step_record.result"
  rm -f "$step_record.problems"
  set +e
  (set -e; "step_$2") 2>&1 | tee -a "$step_record.log"
  case ${PIPESTATUS[0]} in
    0) result=passed ;;
    77) result=SKIPPED ;;
    *) result=FAILED ;;
  esac
  set -e
  if [ "$(source_id)" != "$1" ]; then
    git --no-pager diff --name-status "$1" "$(source_id)" >>"$step_record.problems"
    result="INVALID because the sources changed; it had $result"
    rm -f "$step_record.passed"
  fi
  echo "$result ($(((SECONDS - started + 30) / 60)) min)" >"$step_record.result"
}

print_summary() {  # RESULTS_FOLDER STEP...
  local step
  echo "Summary (the logs are in $1):"
  for step in "${@:2}"; do
    printf '  %-8s %s\n' "$step" "$(cat "$1/$step.result" 2>/dev/null || echo 'not run')"
    [ ! -f "$1/$step.problems" ] || sed 's/^/             /' "$1/$step.problems"
  done
}

run_steps() {  # 'ALL STEPS' [STEP...]: fails unless the named steps, by default all, have passed
  local all step id
  read -ra all <<<"$1"
  shift
  [ $# -gt 0 ] || set -- "${all[@]}"
  for step; do
    [[ " ${all[*]} " = *" $step "* ]] || die "unknown step '$step'; the steps are: ${all[*]}"
  done
  mkdir -p build/checks
  id=$(source_id) || die "these checks need a git checkout"
  mkdir -p "build/checks/$id"
  for step; do
    run_step "$id" "$step"
    ! grep -q '^INVALID' "build/checks/$id/$step.result" || break
  done
  print_summary "build/checks/$id" "${all[@]}"
  for step; do grep -qs '^passed' "build/checks/$id/$step.result" || return 1; done
}
