# shellcheck shell=bash
# ./dev docs: the manual as a website, built from the pages that `cmake --install` installs.

build_docs() {  # into build/docs/site
  need_cmake && need_node && install_node_modules docs/.vitepress && rm -rf build/docs &&
    cmake -D "SOURCE=$PWD" -D "OUT=$PWD/build/docs/pages" -P cmake/manual.cmake &&
    ln -s ../../docs/.vitepress/node_modules build/docs/node_modules &&  # the pages import Vue
    build/docs/node_modules/.bin/vitepress build docs &&
    python3 -B tests/docs/site_test.py &&
    node tests/docs/search_test.mjs
}

docs() {  # [--serve [PORT]]
  [[ $* =~ ^(--serve( [0-9]+)?)?$ ]] || die "usage: docs [--serve [PORT]]"
  build_docs || return
  say "the manual is in build/docs/site"
  # VitePress's own preview server listens on every interface.
  [ $# = 0 ] || exec python3 -m http.server --bind 127.0.0.1 --directory build/docs/site "${2:-4173}"
}
