# shellcheck shell=bash
# ./dev lint and ./dev format.

source_files() {  # [PATTERN...]: the files that .gitignore does not exclude, with or without .git
  mkdir -p build/lint
  git init --quiet --bare build/lint/empty.git
  git --git-dir=build/lint/empty.git --work-tree=. -c core.quotePath=false \
    ls-files --others --exclude-standard -- "$@"
}

cpp_files() { source_files '*.cpp' '*.hpp'; }

older_files() {  # PATTERN...: those that lint_new does not check
  local new
  new=$(source_files | python3 -B scripts/lint/new_files.py)
  source_files "$@" | grep -vxF -e "$new"
}

# These checks are newer than the files of `lint --core`, so only new files must pass them.
readonly checks_newer_than_core=-bugprone-empty-catch,-bugprone-optional-value-conversion,\
-bugprone-std-namespace-modification,-bugprone-unused-local-non-trivial-variable

# The older files that `lint --core` gives to clang-tidy: the domain rules and the code that decides what is
# stored. Each folder is one translation unit, because most of the time goes to headers. The name
# UnifiedSource makes the analyzer look into the included files.
core_lint_files() {
  local folder pattern file
  mkdir -p build/lint
  for folder in actors/runtime persistence actors/market base; do
    pattern="$folder/*.cpp"
    [ $folder != actors/market ] || pattern="$folder/*_codec.cpp"
    file=build/lint/UnifiedSource-${folder##*/}.cpp
    older_files "$pattern" | sed 's|.*|#include "&"  // NOLINT(bugprone-suspicious-include)|' >"$file"
    echo "$file"
  done
  older_files 'actors/market/domain/*.cpp' 'examples/blog/model/*.cpp'
}

check_format() {
  source_files | python3 -B scripts/lint/run.py --format --jobs "${jobs:?}" ||
    die "some C++ is not formatted; ./dev format corrects it"
}

need_linters() {
  need build lint
  need_cluster
  need_nats
  need_peer_libraries
  need_node
  install_web
  install_node_modules docs/.vitepress  # its sources are type-checked too
  configure release  # writes the compile flags
}

run_linters() {  # [--only LIST]
  shellcheck --shell=bash deploy/usher.bash-completion
  # Huge pages make clang-tidy a few percent faster.
  source_files | GLIBC_TUNABLES=glibc.malloc.hugetlb=1 \
    python3 -B scripts/lint/run.py --jobs "${jobs:?}" "$@"
}

run_quick_linters() { USHER_ANALYZER_NODES=2000 run_linters "$@"; }

lint_new() {  # [PATH...]: each language's linters on the files that are not in the baseline
  local paths=() absolute selected
  if [ $# -gt 0 ]; then
    absolute=$(cd "${called_from:?}" && realpath -e "$@")
    mapfile -t paths <<<"$absolute"
  fi
  selected=$(source_files "${paths[@]}")
  run_linters --only <(echo "$selected")
}

lint() {
  need_linters
  if [ "${1:-}" = --new ]; then
    lint_new "${@:2}"
    return
  fi
  local files how=(-p build/dev)
  say "checking formatting"
  check_format
  case "${1:-}" in
    --quick)
      run_quick_linters "${@:2}"
      return
      ;;
    --core)
      mapfile -t files < <(core_lint_files)
      # A tenth of the analyzer's usual depth takes a quarter of the time.
      how=("--checks=$checks_newer_than_core" -- -I"$PWD"
        -Xclang -analyzer-config -Xclang max-nodes=20000)
      ;;
    "")
      lint_new
      mapfile -t files < <(source_files '*.cpp' | grep -v '^tests/fuzz/')
      ;;
    *) mapfile -t files < <(cd "$called_from" && realpath -e "$@") ;;
  esac
  [ "${1:-}" = --core ] || configure dev
  say "running clang-tidy on ${#files[@]} files"
  # Standard error counts the warnings in third-party headers; ours go to standard output.
  printf '%s\0' "${files[@]}" | xargs -0 -P "$jobs" -I {} python3 -B scripts/lint/clang_tidy.py {} "${how[@]}" \
    2> >(grep -v -e 'warnings\? generated' -e 'warnings and' >&2)
  if [ $# = 0 ]; then (cd web && npm run lint:api); fi
}
