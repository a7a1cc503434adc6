# shellcheck shell=bash
# Building, packaging and running a single node.

page=()  # the --web argument of a node

configure() {  # PRESET
  local log
  log=$(cmake --preset "$1" 2>&1) && return 0
  printf '%s\n' "$log" >&2
  is_supported_system || say "${container_hint:?}"
  return 1
}

build() {  # PRESET [cmake --build arguments]
  configure "$1" && compile "$@"
}

compile() {  # PRESET [cmake --build arguments], once it is configured
  local preset=$1
  shift
  export CCACHE_BASEDIR=$PWD  # what another clone has compiled is there for this one
  # Huge pages make the compiler a few percent faster.
  GLIBC_TUNABLES=glibc.malloc.hugetlb=1 cmake --build --preset "$preset" -j "${jobs:?}" "$@"
}

announce_build() {  # says how long to expect, unless the server is up to date
  local duration stale all
  duration=$(grep -soP -m 1 'build takes \K\d+ to \d+ minutes on two cores' README.md) || return 0
  if [ ! -x build/release/usher ]; then
    say "the first build takes $duration"
    return
  fi
  # A dry run of build.ninja stops at CMake's check for new files. Under another name it goes on.
  ln -sf build.ninja build/release/dry-run.ninja
  stale=$(ninja -C build/release -f dry-run.ninja -n usher 2>&1 | grep -c 'Building CXX') || return 0
  all=$(ninja -C build/release -t commands usher | grep -c '\.o -c ')
  say "compiling $stale of $all units; a full build takes $duration"
}

build_shop() {  # program and page
  announce_build
  need build
  need_cluster
  say "building usher (release)"
  build release --target usher
  if has_web; then
    { need_node && build_web; } >&2 ||
      say "serving the API without the page, which could not be built: see the messages above"
  fi
}

find_page() { [ ! -f web/dist/index.html ] || page=(--web "$PWD/web/dist"); }

run() {
  local argument arguments=() folder=$PWD/data is_demo=
  for argument; do
    if [ "$argument" = --demo ]; then is_demo=1; else arguments+=("$argument"); fi
  done
  build_shop
  find_page
  if [ -n "$is_demo" ]; then
    need demo
    folder=$PWD/build/demo-data
    if [ -z "${USHER_OPERATOR_TOKEN:-}" ]; then
      USHER_OPERATOR_TOKEN=$(python3 -c 'import secrets; print(secrets.token_hex(16))')
      echo "The operator token of this demo, for /operator: $USHER_OPERATOR_TOKEN"
    fi
    export USHER_OPERATOR_TOKEN
    arguments=(--demo --set log.access=false "${arguments[@]}")  # the log would bury the address and accounts
    exec > >(python3 -B scripts/demo.py)
  fi
  exec_there "$PWD/build/release/usher" serve --config "$PWD/config/usher.toml" --data "$folder" \
    --set "mail.folder=$PWD/data-mail" "${page[@]}" "${arguments[@]}"
}

# Profile-guided optimisation: builds the server twice, and runs small benchmarks in between.
build_with_profile() {
  local training=(--build build/pgo --results build/pgo/training --rounds 1)
  need bench
  say "building a server that records a profile"
  build pgo-training
  find build/pgo -name '*.gcda' -delete
  say "recording the profile"
  {
    bench/headline "${training[@]}" --peers
    bench/show_orders "${training[@]}" --parts sale failover --seats 20000 --buyers 20000
    bench/on_sale "${training[@]}" --parts sale --seats 2000 --visitors 2000 --arrivals 200 --admissions 20
  } >/dev/null  # the figures of this server mean nothing
  say "building the server with the profile"
  build pgo
}

package() {  # [--pgo]
  local preset=release
  case $* in
    '') ;;
    --pgo) preset=pgo ;;
    *) die "package takes no arguments but --pgo" ;;
  esac
  need build package
  need_cluster
  if has_web; then need_node && build_web; fi
  if [ "$preset" = pgo ]; then build_with_profile; else build release --target usher; fi
  rm -rf build/package
  (cd "build/$preset" && cpack -B ../package)
}
