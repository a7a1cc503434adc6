# shellcheck shell=bash
# Node, the web page and the listener example.

readonly node_versions="20.19, 22.13, 24 or later"  # "engines" of web/package.json
readonly node_version_fallback=22

has_web() { [ -f web/package.json ]; }

node_is_recent() {
  command -v npm >/dev/null && node -e '
    const [major, minor] = process.versions.node.split(".").map(Number);
    const minors = { 20: 19, 22: 13 };
    process.exit(major >= 24 || minor >= minors[major] ? 0 : 1);' 2>/dev/null
}

# Node as the page's tools want it. Debian 12's own is too old for them, but its npm can install a
# recent one, which then stays in build/node.
need_node() {
  PATH=$PWD/build/node/node_modules/.bin:$PATH
  node_is_recent && return 0
  command -v npm >/dev/null || need web || true
  if command -v npm >/dev/null; then
    say "installing Node $node_version_fallback to build/node"
    npm install --prefix build/node --no-save --no-audit --no-fund \
      "node@$node_version_fallback" npm@10 >&2 || true
  fi
  hash -r
  node_is_recent && return 0
  say "the web page needs Node $node_versions, and npm"
  return 1
}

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
