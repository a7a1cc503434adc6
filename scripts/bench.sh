# shellcheck shell=bash
# ./dev bench.

bench_scenarios() { find bench -maxdepth 1 -type f -executable ! -name '*.*' -printf '%f\n' | sort; }

need_peer_libraries() {
  [ "$(cat build/peer/packages 2>/dev/null)" = "$(packages_of peer)" ] || unpack peer build/peer
}

build_go_peer() {
  local go build=$PWD/build
  need_peer_libraries
  for go in "$build"/go/usr/lib/go-*/bin/go /usr/lib/go-*/bin/go; do
    [ ! -x "$go" ] || break
  done
  (cd bench/peers/go && GOENV=off GO111MODULE=off GOFLAGS='' CGO_ENABLED=0 GOROOT=${go%/bin/go} \
    GOPATH=$build/peer/usr/share/gocode GOCACHE=$build/go/cache \
    "$go" build -trimpath -o "$build/peer/shop" .)
}

need_peers() {
  need databases
  need_node
  [ -d bench/peers/node_modules ] || (cd bench/peers && npm ci --ignore-scripts)
  build_go_peer
}

bench() {  # [SCENARIO] [its arguments]
  local scenario=run targets=(--target all benchmarks)
  if [[ -n ${1:-} && $1 != -* ]]; then
    scenario=${1//-/_}
    grep -qxF -- "$scenario" <(bench_scenarios) ||
      die "unknown scenario '$1'; choose one of: $(bench_scenarios | xargs)"
    shift
  fi
  if ! asks_for_help "$@"; then
    need build bench
    need_cluster
    case $scenario in
      headline | show_orders) need_peers ;&
      scale_out | expiry | footprint | check_in | show_totals) targets=(--target usher usher-load) ;;
      month_report) targets=(--target usher usher_other_clock) ;;
      on_sale)
        need_node
        build_web
        targets=(--target usher usher_visitors)
        ;;
      cost)
        need_node
        build_web
        targets=(--target usher usher_paced_clock)
        ;;
      routes | season | subscribers) targets=(--target usher) ;;
      archive) targets=(--target usher usher-fill) ;;
    esac
    build release "${targets[@]}"
  fi >&2
  exec_there "$PWD/bench/$scenario" "$@"
}
