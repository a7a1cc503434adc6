# shellcheck shell=bash
# The help text of ./dev.

help() {
  cat <<'TEXT'
Usage: ./dev COMMAND [ARGS]

Each command first installs the packages it needs (deploy/packages.txt; Debian 12 or 13).
If the PATH lacks GCC 16, CMake 4.4 or Node.js 26, it installs them to build/toolchain with micromamba.
Paths in ARGS are relative to your directory; ./data and ./build are in the repository.

  run [ARGS]        build the server and web page, then serve http://127.0.0.1:3000 from ./data
                    ARGS go to `usher serve`: --listen HOST:PORT, --order-ttl 2m, ...
  run --demo [ARGS] the same with a few shows on sale and no access log, from build/demo-data
  cluster [N] [--port P] [--data DIR] [--order-ttl T]
                    run a local cluster of N nodes (default 3). Node k listens on 127.0.0.1:P+k-1
                    (default P: 3001); nginx, if available, balances on P-1. DIR/node-k (default
                    DIR: ./data-cluster) holds a node's data, log, pid and restart command.
                    JWT_KEY comes from the environment or is generated in DIR. Ctrl-C stops all
                    nodes; the next run starts the current members
  cluster add [--data DIR]
                    start one more node and add it to the running cluster
  cluster restart K [--data DIR]
                    restart node K of the running cluster
  blog [--nodes N] [ARGS]
                    build the example application and serve http://127.0.0.1:4005 from ./data-blog
                    ARGS go to `usher-blog serve`. --nodes runs a cluster of N nodes on ports 4005
                    and up, with data in ./data-cluster/blog
  check             check without building the product: formatting, layering, catalogues, links,
                    the page's types, and lint of the changed files
  test [ARGS]       build and test every feature and guarantee, including the web page in Chromium
                    ARGS go to ctest: -R domain, -j2, --rerun-failed, ...
  test --long       the same with full seed and repeat counts, plus the tests labelled `long`
  test --lint       the same as `test`, after `lint --quick` and `docs`, as CI runs it
  test FOLDER       build and run only tests/FOLDER
  test --repeat N [NAME] [ARGS]
                    find flaky tests: run each built test case (or those matching NAME) N times,
                    four at once. ARGS: --minutes 60, --go-on, --copies 8, --help
  test --asan       run the tests under the address and undefined-behaviour sanitizers
  test --deploy     test deploy/ against Prometheus, nginx, dpkg, Podman (needs root) and a
                    Kubernetes API server (needs micromamba)
  test --release [STEP...]
                    run the checks that `test` leaves out (needs root and takes hours), or only the
                    named steps: lint, tsan, fuzz, web, deploy, upgrade, long, asan, image. Steps and
                    tests that have passed on the same sources are not repeated
  docs [--serve [PORT]]
                    build the manual as a website in build/docs/site, and check its links;
                    --serve also shows it at http://127.0.0.1:4173
  package [--pgo]   build a Debian package, including the web page, in build/package; with --pgo,
                    the server is optimised with a profile, which takes about four times as long
  build [PRESET]    configure and build: dev (default), release, asan, fuzz, or tsan (the lab only)
  sim [ARGS]        run the deterministic simulation: --seeds 10000 --from 1, --list-mutations
  explore [ARGS]    search for a schedule that breaks an invariant, then shrink, replay and draw it:
                    --schedule pct:3 --seeds 10000, --race lost_update, replay FILE, list.
                    A race builds in seconds, without the server (docs/lab/workbook.md)
  sim-consensus     simulate a Raft cluster: --seeds 10000 --from 1 --nodes 5, --help;
                    `scale` simulates 50 nodes that lose a rack
  fuzz NAME [ARGS]  fuzz one parser with libFuzzer until interrupted (or -max_total_time=SECONDS);
                    without NAME, list the fuzzers
  soak [ARGS]       check for leaks and hangs under mixed load and misbehaving clients:
                    --minutes 10, --asan. Results go to build/soak
  chaos [ARGS]      kill, pause and partition real nodes under load, and check for lost or duplicate
                    writes (needs root): --minutes 60, --seed N, --nodes 3. Results go to build/chaos
  bench [SCENARIO]  run a benchmark (bench/README.md): headline, on_sale, scale_out, ...; --help.
                    cost counts the instructions, allocations and peer requests of a purchase
  lab on-sale [ARGS]
                    compare actors, locks and the shop's allocator in a seated on-sale (nine
                    minutes): --threads 2, --rounds 3, --out DIR, --help
  e2e [ARGS]        test the web page in headless Chromium; ARGS go to vitest: -t 'race', ...
  screenshots       capture every page in both themes and two widths into web/screenshots;
                    SHOTS=list,sell selects pages, and SHOTS=readme retakes the README's pictures
  format            format all C++
  lint --quick      the CI's checks: formatting, shell scripts, and each language's linters on
                    files not in scripts/lint/baseline.txt
  lint --core       formatting, and clang-tidy on the older storage and domain code
  lint --new [PATH...]
                    only the linters for files not in the baseline, optionally limited to PATHs
  lint [FILE...]    check formatting, and run clang-tidy on FILEs; without FILEs,
                    on every file, along with all other linters (half an hour)
  clean             remove what was built (never ./data)

JOBS=1 ./dev ... limits the number of parallel compile jobs.
TEXT
}

help_for() {  # COMMAND: what stands there about it
  help | awk -v command="$1" '
    /^  [a-z]/ { is_it = $1 == command; found = found || is_it }
    /^$/ { is_it = 0 }
    is_it
    END { exit !found }'
}

asks_for_help() {
  local argument
  for argument; do [[ $argument != -h && $argument != --help ]] || return 0; done
  return 1
}
