# shellcheck shell=bash
# ./dev test.

selection=(--label-exclude '^long$')  # ctest arguments; --long clears them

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
  need build test package deploy
  need_kubernetes
  build release --target usher
  ctest --test-dir build/release --output-on-failure --no-tests=error -R '^deploy_' "$@"
}

# Only that folder's programs are built. A folder of several (consensus_raft_tests, integration_crash)
# has them all under its name.
test_folder() {  # FOLDER [ctest arguments]
  local folder=$1 targets
  shift
  [ -d "tests/$folder" ] || die "tests/$folder does not exist"
  need build test
  cmake --preset release >/dev/null
  mapfile -t targets < <(cmake --build --preset release --target help |
    grep -oE "^${folder}(_[a-z_]+)?: phony" | sed 's/: phony//' | grep -v _fuzz)
  [ ${#targets[@]} -gt 0 ] || die "tests/$folder has no test executable: use ./dev test -R $folder"
  cmake --build --preset release -j "${jobs:?}" --target "${targets[@]}"
  ctest --test-dir build/release --output-on-failure --no-tests=error "${selection[@]}" \
    -R "^${folder}(_|$)" "$@"
}

test_all() {
  if [ "${1:-}" = --release ]; then
    test_release "${@:2}"
    return
  fi
  local argument others=() with_lint=''
  for argument; do
    if [ "$argument" = --long ]; then
      selection=()
      export USHER_TEST_LONG=1  # full seed and repeat counts: tests/support/long_run.hpp
    elif [ "$argument" = --lint ]; then
      with_lint=1
    else
      others+=("$argument")
    fi
  done
  set -- "${others[@]}"
  if [ "${1:-}" = --repeat ]; then
    shift
    exec tests/repeat/run "$@"
  fi
  if [ "${1:-}" = --deploy ]; then
    shift
    test_deploy "$@"
    return
  fi
  if [[ -n ${1:-} && $1 != -* ]]; then
    test_folder "$@"
    return
  fi
  local preset=release web_failed='' in_chromium=
  if [ "${1:-}" = --asan ]; then
    preset=asan
    shift
    rm -rf "$sanitizer_reports"
  fi
  need build test
  need_cluster
  need_nats
  need_seaweedfs
  find_nginx >/dev/null || say "nginx is unavailable; its tests will be skipped"
  local with_page=
  if has_web && [ $preset = release ] && [ $# = 0 ]; then with_page=1; fi
  if [ -n "$with_page" ]; then
    say "running the web unit tests while building the servers"
    begin_beside test_page
    build "$preset" --target usher usher-blog
    end_beside || web_failed=1
    need_node || true  # some of ctest's want it, too
    need_kubernetes
  fi
  if [ -n "$with_page" ] && [ -z "$web_failed" ]; then
    say "running the Chromium tests in the background"
    begin_beside test_page_in_chromium
    in_chromium=1
  fi
  say "building ($preset)"
  local targets=(all)
  if [ -n "${USHER_TEST_LONG:-}" ] && [ $preset = release ]; then targets+=(benchmarks); fi
  # Chromium must not wait for the build.
  (renice -n 10 -p "$BASHPID" >/dev/null && build "$preset" --target "${targets[@]}")
  [ -z "$in_chromium" ] || end_beside || web_failed=1
  if [ -n "$with_lint" ] && [ -z "$web_failed" ]; then
    need lint
    # It runs in the time that the tests leave idle. test_page has linted all of web/ already.
    begin_beside env USHER_WEB_IS_LINTED="$with_page" nice -n 19 ./dev lint --quick
  fi
  say "testing ($preset)"
  # The summary of ctest stays last, unless the page has failed. Most tests wait most of the time, so
  # there are two for each processor, and a simulation in the background. Those that need two processors
  # say PROCESSORS 4.
  local failed=
  ctest --test-dir "build/$preset" --output-on-failure --no-tests=error -j $((2 * jobs + 1)) \
    "${selection[@]}" "$@" || failed=1
  [ $preset != asan ] || check_sanitizer_reports "$sanitizer_reports" || failed=1
  [ -z "$web_failed" ] || die_of_beside "the web tests failed"
  [ -z "$failed" ] || return 1
  [ -z "$with_lint" ] || end_beside
}
