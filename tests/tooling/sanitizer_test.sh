#!/usr/bin/env bash
# A sanitizer's report fails the run although nobody reads the program's output or exit status.
# Usage: sanitizer_test.sh FIXTURE
set -euo pipefail
cd "$(dirname "$0")/../.."
source scripts/common.sh
source scripts/test.sh
USHER_SANITIZER_REPORTS=$(mktemp -d)
export USHER_SANITIZER_REPORTS
trap 'rm -rf "$USHER_SANITIZER_REPORTS"' EXIT

"$1" none
check_sanitizer_reports "$USHER_SANITIZER_REPORTS"
for fault in 'overflow:signed integer overflow' 'bounds:heap-buffer-overflow' 'leak:Direct leak'; do
  rm -rf "$USHER_SANITIZER_REPORTS"
  "$1" "${fault%%:*}" 2>/dev/null || true
  if output=$(check_sanitizer_reports "$USHER_SANITIZER_REPORTS" 2>&1); then die "missed: $fault"; fi
  grep -F "${fault#*:}" <<<"$output"
done
