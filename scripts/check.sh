# shellcheck shell=bash
# ./dev check: the checks that need no build of the product.

readonly last_checked=build/lint/last-checked-commit

base_commit() {  # where the upstream branch was left, or else the commit of the last passed check
  git merge-base HEAD '@{upstream}' || git merge-base HEAD "$(cat "$last_checked")" ||
    git rev-parse --verify HEAD
} 2>/dev/null

changed_files() {  # whether or not they are committed; outside a git checkout, all files
  local base
  if [ -e .git ] && base=$(base_commit); then
    git -c core.quotePath=false diff --name-only "$base"
    git -c core.quotePath=false ls-files --others --exclude-standard
  else
    source_files
  fi
}

check_sources() {
  phase "layering, catalogues, links and types"
  compile release --target tidy_tests
  run_tests release --label-regex '^check$'
}

check() {
  local changed
  phase "set-up"
  need test  # installing mold later would link everything again
  need_linters
  phase format
  check_format
  check_sources
  phase "lint of changed files"
  changed=$(changed_files)
  run_quick_linters --only <(echo "$changed")
  git rev-parse HEAD >"$last_checked" 2>/dev/null || true
}
