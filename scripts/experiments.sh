# shellcheck shell=bash
# Simulations, fuzzers, soak and chaos runs, and the lab.

sim() {
  need build
  build release --target usher-sim >&2
  exec build/release/tests/sim/usher-sim "$@"
}

# The small program goes first, so that neither a race nor a typing mistake builds the server.
explore() {
  local status=0 cannot_run=2 node_is_missing=3  # 1 means a finding
  [[ " $*" = *" --out"* ]] || set -- --out "$PWD/build/explore" "$@"
  need workbook
  build workbook >&2 || exit "$cannot_run"
  (exec_there "$PWD/build/workbook/tests/explore/usher-workbook" "$@") || status=$?
  [ "$status" = "$node_is_missing" ] || exit "$status"
  need build
  build release --target usher-explore >&2 || exit "$cannot_run"
  exec_there "$PWD/build/release/tests/explore/usher-explore" "$@"
}

sim_consensus() {
  need build
  need_cluster
  has_cluster || die "cannot build the Raft library: Go or etcd/raft is missing"
  build release --target usher-consensus-sim >&2
  exec build/release/tests/consensus/usher-consensus-sim "$@"
}

fuzz() {  # NAME [libFuzzer arguments]
  local name=${1:-}
  if [ ! -f "tests/fuzz/${name}_fuzz.cpp" ]; then
    say "fuzzers:"
    find tests/fuzz -name '*_fuzz.cpp' -printf '%f\n' | sed 's/_fuzz.cpp$//' | sort >&2
    die "no fuzzer '$name'"
  fi
  shift
  need build fuzz
  build fuzz --target "${name}_fuzz" >&2
  # New inputs go to the first folder, not to the kept corpus.
  exec_there "$PWD/build/fuzz/tests/fuzz/${name}_fuzz" "$PWD/build/fuzz/found/$name" \
    "$PWD/tests/fuzz/corpus/$name" -timeout=2 "$@"
}

soak() {
  local preset=release argument
  for argument; do [ "$argument" != --asan ] || preset=asan; done
  asks_for_help "$@" || { need build test && build "$preset" --target usher >&2; }
  exec_there "$PWD/tests/soak/run" "$@"
}

chaos() {
  if ! asks_for_help "$@"; then
    need build test
    need_cluster
    has_cluster || die "cannot build the Raft library: Go or etcd/raft is missing"
    build release --target usher usher_next usher_faulty_io usher-histories >&2
  fi
  exec_there "$PWD/tests/cluster/run" "$@"
}

lab() {
  [ "${1:-}" = on-sale ] || asks_for_help "$@" || die "the lab's experiment is ./dev lab on-sale"
  [ "${1:-}" != on-sale ] || shift
  asks_for_help "$@" || { need build bench lab && build release --target usher-lab-on-sale >&2; }
  exec_there "$PWD/bench/lab/on_sale/run" "$@"
}
