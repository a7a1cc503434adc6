# shellcheck shell=bash
# The web page and the listener example.

has_web() { [ -f web/package.json ]; }

install_node_modules() (  # FOLDER: as its package-lock.json says
  cd "$1" || exit
  exec 9<package-lock.json && flock 9  # guards node_modules against ./dev in another terminal
  [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --no-audit --no-fund
)

install_web() { install_node_modules web; }

build_web() {  # skipped while nothing is newer than what was built
  local newer
  if [ -f web/dist/index.html ]; then
    newer=$(find web docs/openapi.yaml \( -name node_modules -o -name dist -o -name coverage \) \
      -prune -o -type f -newer web/dist/index.html -print -quit)
    [ -n "$newer" ] || return 0
  fi
  install_web && (cd web && npm run build)
}

build_listener() {  # examples/listener, for its test
  install_node_modules examples/listener && (cd examples/listener && npm run build)
}

e2e() {  # [vitest arguments]
  need build e2e
  build release --target usher usher-blog >&2
  need_node && build_web && cd web &&
    USHER_TEST_LONG=1 USHER_BIN=../build/release/usher npm run e2e -- "$@"
}

screenshots() {
  need build e2e
  build release --target usher >&2
  need_node && build_web && cd web && USHER_BIN=../build/release/usher npm run screenshots
}
