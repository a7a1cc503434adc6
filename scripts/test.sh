# shellcheck shell=bash
# ./dev test.

excluded_labels=long  # a regular expression

# Every program of the asan preset writes its reports there (tests/support/sanitizer_hooks.cpp).
readonly sanitizer_reports=build/asan/sanitizer-reports

check_sanitizer_reports() {  # FOLDER: prints the reports, and fails if there are any
  local reports
  mapfile -t reports < <(grep -rlsE 'ERROR: [A-Za-z]+Sanitizer|runtime error:' "$1")
  [ ${#reports[@]} -gt 0 ] || return 0
  head -v -n 60 "${reports[@]}" >&2
  say "the sanitizers reported errors in ${#reports[@]} processes; see $1"
  return 1
}

test_deploy() {
  need build test package deploy e2e
  need_kubernetes
  need_live_archives
  need_node
  build_web
  build release --target usher
  ctest --test-dir build/release --output-on-failure --no-tests=error -R '^deploy_' "$@"
}

# Builds the targets and runs the tests whose names begin with the folder's.
test_folder() {  # FOLDER [ctest arguments]
  local folder=$1 targets
  shift
  [ -d "tests/$folder" ] || die "tests/$folder does not exist"
  phase "set-up"
  need build test
  [ "$folder" != web ] || { need e2e && need_node && build_web; }
  configure release
  mapfile -t targets < <(cmake --build --preset release --target help |
    grep -oE "^${folder}(_[a-z_]+)?: phony" | sed 's/: phony//')
  [ ${#targets[@]} -gt 0 ] || die "tests/$folder has no test executable: use ./dev test -R $folder"
  phase build
  compile release --target "${targets[@]}"
  phase tests
  run_tests release -R "^${folder}(_|$)" "$@"
}

# Most tests wait most of the time, so three run for each processor. A test that keeps a processor busy
# counts as two of them (cmake/testing.cmake).
run_tests() {  # PRESET [ctest arguments]
  ctest --test-dir "build/$1" --output-on-failure --no-tests=error -j $((3 * ${jobs:?})) \
    --label-exclude "^($excluded_labels)$" "${@:2}"
}

need_test_programs() {  # the tests that use these would be skipped or fail without them
  need_seaweedfs
  need_kubernetes
  find_nginx >/dev/null || say "nginx is unavailable; its tests will be skipped"
  need_node
  build_web
  build_listener
}

test_suite() {  # PRESET WITH_LINT [ctest arguments]
  local preset=$1 with_lint=$2 targets=(all) failed=
  shift 2
  phase "set-up"
  need build test e2e
  need_cluster
  need_nats
  need_node
  install_web
  [ -z "$with_lint" ] || need_linters
  configure "$preset"
  begin_beside need_test_programs
  if [ -n "$with_lint" ]; then
    phase format
    check_format
  fi
  if [ "$preset" = release ] && [ $# = 0 ]; then
    check_sources
    excluded_labels+='|check'
  fi
  if [ -n "$with_lint" ]; then
    phase manual
    docs
    phase "lint of all new files"
    run_quick_linters
  fi
  phase build
  [ -z "${USHER_TEST_LONG:-}" ] || targets+=(long_tests)
  compile "$preset" --target "${targets[@]}"
  end_beside || die_of_beside "could not build the page or install the programs that the tests use"
  phase tests
  [ "$preset" != asan ] || rm -rf "$sanitizer_reports"
  run_tests "$preset" "$@" || failed=1
  [ "$preset" != asan ] || check_sanitizer_reports "$sanitizer_reports" || failed=1
  [ -z "$failed" ]
}

test_all() {
  if [ "${1:-}" = --release ]; then
    test_release "${@:2}"
    return
  fi
  local argument others=() with_lint=''
  for argument; do
    if [ "$argument" = --long ]; then
      excluded_labels=none
      export USHER_TEST_LONG=1  # full seed and repeat counts: tests/support/long_run.hpp
    elif [ "$argument" = --lint ]; then
      with_lint=1
    else
      others+=("$argument")
    fi
  done
  set -- "${others[@]}"
  case ${1:-} in
    --repeat) exec tests/repeat/run "${@:2}" ;;
    --deploy) test_deploy "${@:2}" ;;
    --asan) test_suite asan "$with_lint" -j "${jobs:?}" "${@:2}" ;;
    '' | -*) test_suite release "$with_lint" "$@" ;;
    *) test_folder "$@" ;;
  esac
}
