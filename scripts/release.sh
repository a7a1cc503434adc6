# shellcheck shell=bash
# The steps of ./dev test --release. scripts/resume.sh runs them and remembers what has passed.

# Quick steps come first, so that their failures show early.
readonly release_steps=(lint tsan fuzz web deploy upgrade long asan image)
readonly upgrade_tests='last_release|placement_upgrade|sale_upgrade'

test_release() {  # [STEP...]
  need build test
  need_cluster
  has_cluster || die "cannot build the Raft library: Go or etcd/raft is missing"
  need_nats
  run_steps "${release_steps[*]}" "$@"
}

step_lint() {
  lint --new
  lint --core
}

step_tsan() {
  build tsan
  resume_ctest build/tsan -R '^lab_self_test$'
}

step_fuzz() {
  need fuzz
  build fuzz
  resume_ctest build/fuzz -j "${jobs:?}" -R '^fuzz_'
}

step_web() {
  need e2e
  need_test_programs
  build release --target web_tests
  USHER_TEST_LONG=1 resume_ctest build/release -j "${jobs:?}" -R '^web_'
}

step_deploy() {
  need package deploy e2e
  need_live_archives
  need_test_programs
  build release --target usher usher-nats
  resume_ctest build/release -R '^deploy_'
}

last_release() {  # prints the newest commit in the manual's table of releases
  sed -nE 's/^\| [0-9.]+ \| ([0-9a-f]{7,40}) \|.*/\1/p' docs/operating/upgrading.md | tail -n 1
}

build_last_release() {  # sets USHER_FORMER
  local commit folder
  need upgrade
  commit=$(last_release)
  folder=$PWD/build/releases/$commit
  mkdir -p "$folder"
  git archive "$commit" | tar -x -C "$folder"  # with the commit's time, so it compiles only once
  cmake -S "$folder" --preset release -DUSHER_TESTS=OFF -DUSHER_BENCH=OFF -DUSHER_GO="$PWD/build/go"
  CCACHE_BASEDIR=$folder cmake --build "$folder/build/release" -j "${jobs:?}" --target usher
  export USHER_FORMER=$folder/build/release/usher
}

step_upgrade() {
  [ -n "${USHER_FORMER:-}" ] || build_last_release
  build release --target usher integration_tests
  USHER_TEST_LONG=1 resume_ctest build/release -R "$upgrade_tests"
}

step_long() {
  need lint  # tests/tooling runs the linters
  need_test_programs
  build release --target all long_tests
  # Fewer at once than in the default run, because the long simulations keep the processors busy.
  USHER_TEST_LONG=1 resume_ctest build/release -j $((jobs + 1)) -E "^deploy_|^web_|$upgrade_tests"
}

step_asan() {
  need_test_programs
  build asan
  # A resumed step keeps the reports, because the tests that caused them may have passed.
  [ -s "${step_record:?}.passed" ] || rm -rf "${sanitizer_reports:?}"
  local failed=
  resume_ctest build/asan -j "${jobs:?}" --label-exclude '^long$' -E last_release || failed=1
  check_sanitizer_reports "$sanitizer_reports"
  [ -z "$failed" ]
}

step_image() {
  need deploy
  python3 tests/deploy/image_test.py
}
