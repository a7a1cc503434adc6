#!/usr/bin/env bash
# `./dev run` from another folder: what it is told of is seen from there, what is its own stays so.
# And `./dev clean --help` cleans nothing, as it did.
#   dev_test.sh REPOSITORY, in which usher and the page are built
set -euo pipefail

readonly repository=$1
folder=$(mktemp -d)
node=
clean_up() {
  local pid pids
  # Nodes that have outlived a test that fails, first: whoever started them may wait for their end.
  pids=$(find "$folder" -path '*/node-?/pid' -exec cat {} +)
  for pid in $pids; do
    ! grep -qaF "$folder" "/proc/$pid/cmdline" 2>/dev/null || kill -9 "$pid"
  done
  [ -z "$node" ] || kill "$node" || true
  wait
  rm -rf "$folder"
}
trap clean_up EXIT
fail() { printf '%s\n' "$1" >&2; cat "$folder/log" >&2; exit 1; }

mkdir "$folder/bin" "$folder/build"
cp -r "$repository"/{dev,scripts} "$folder"
"$folder/dev" clean --help >"$folder/log"
grep -q 'remove what was built' "$folder/log" || fail "no help"
! "$folder/dev" clean web 2>"$folder/log" || fail "it takes what it does not know"
[ -d "$folder/build" ] || fail "it has removed what was built"

# On a busy machine a node that was about to begin was taken for one that has ended, and all others with it.
# shellcheck source=/dev/null
source "$repository/scripts/supervisor.sh"
mkdir "$folder/node-1"
cat >"$folder/begin" <<'TEXT'
until [ -e begins ] || [ ! -e begin ]; do sleep 0.01; done
exec tail -f ./node-1/pid >/dev/null
TEXT
(cd "$folder" && exec sh begin) &
echo $! >"$folder/node-1/pid"
(
  # shellcheck disable=SC2317  # runs() calls it
  sleep() {  # between two looks it begins
    touch "$folder/begins"
    until grep -qaF node-1/ "/proc/$(cat "$folder/node-1/pid")/cmdline"; do command sleep 0.01; done
  }
  runs "$folder/node-1"
) || fail "it begins, and was taken for one that has ended"
kill $!
wait $! || true
! runs "$folder/node-1" || fail "it has ended, and was taken for one that runs"
rm -r "$folder/node-1"

# A CI said that the page's tests had failed; which one had scrolled out of what it keeps.
(
  cd "$folder"
  # shellcheck source=/dev/null
  source "$repository/scripts/common.sh"
  begin_beside sh -c 'seq 500; echo "FAIL this one"; exit 1'
  end_beside || { seq 500; die_of_beside "it failed"; }
) >"$folder/log" 2>&1 && fail "what failed beside the build has passed"
tail -n 2 "$folder/log" | grep -q 'FAIL this one' || fail "its last words do not say what failed"

# By a link, and from a folder in which CDPATH would find another one of the same name.
mkdir -p "$folder"/{links,old/usher,new/usher}/build
ln -s "$folder/dev" "$folder/links/dev"
cp -r "$repository"/{dev,scripts} "$folder/new/usher"
"$folder/links/dev" clean
(cd "$folder/new" && CDPATH=$folder/old bash usher/dev clean >/dev/null)
[[ -d $folder/links/build && ! -d $folder/build ]] || fail "it cleans where the link is"
[[ -d $folder/old/usher/build && ! -d $folder/new/usher/build ]] || fail "it cleans what is not its own"
for builder in cmake npm; do  # it is built already
  printf '#!/bin/sh\necho %q\nenv >%q\n' "$("$builder" --version | head -n 1)" "$folder/environment" \
    >"$folder/bin/$builder"
  chmod +x "$folder/bin/$builder"
done
cd "$folder"
# The compiler's cache was to be made in the home of a user who has none, and nothing was compiled.
HOME=/proc/none PATH=$folder/bin:$PATH "$repository/dev" run --data mine --listen 127.0.0.1:0 >log 2>&1 &
node=$!
until grep -q 'ready' log; do
  kill -0 "$node" 2>/dev/null || fail "it has ended"
  sleep 0.1
done
[ -d mine ] || fail "the data is not where --data says"
[ ! -e "$repository/mine" ] || fail "the data is in the repository"
! grep -x HOME=/proc/none environment || fail "it was built in a home that is none"

# A clone may lie in any folder. Of letters that the locale lacks sh could not read what bash had
# written for it, and nginx took quotes for its own.
[ -e "$repository/build/release/libusher_raft.so" ] || { echo "skipped: the Raft library is not built"; exit 77; }
kill "$node"
wait "$node" || true
odd="$folder/R&D jürgen's \"own\""
mkdir "$odd"
cp "$repository/dev" "$odd/dev"
ln -s "$repository"/{build,config,deploy,scripts,web} "$odd"
port=$((20000 + RANDOM % 10000))
cluster_says() {  # WORDS: waits for them
  local deadline=$((SECONDS + 60))
  until grep -q "$1" log; do
    [ $SECONDS -lt $deadline ] || fail "it does not say: $1"
    kill -0 "$node" 2>/dev/null || fail "the cluster has ended"
    sleep 0.1
  done
}
start_cluster() {
  : >log  # here, or the words of the last one are taken for its own
  LC_ALL=C PATH=$folder/bin:$PATH setsid "$odd/dev" cluster 2 --port $port >log 2>&1 &
  node=$!
  cluster_says 'the cluster is ready'
}
start_cluster

# Another cluster at the same ports was "ready" by the answers of the first, and had not one node.
! PATH=$folder/bin:$PATH timeout 120 "$odd/dev" cluster 2 --port $port --data other >>log 2>&1 || fail "two clusters at one port"
grep -q "127.0.0.1:$port is already in use" log || fail "it does not say what is in its way"

# The second process ended, but `pid` named it: nobody could end the first one any more.
first=$(cat "$odd/data-cluster/node-2/pid")
! sh "$odd/data-cluster/node-2/command" 2>>log || fail "a node was started twice"
[ "$(cat "$odd/data-cluster/node-2/pid")" = "$first" ] || fail "its pid is another's"

# An `add` that was interrupted left a node that nobody knew: the next start waited for it for ever, and the
# next `add` made another one.
add_node() { LC_ALL=C PATH=$folder/bin:$PATH "$odd/dev" cluster add; }
mv "$odd/data-cluster/operator_token" token
echo wrong >"$odd/data-cluster/operator_token"
! add_node >>log 2>&1 || fail "it was added by a stranger"
mv token "$odd/data-cluster/operator_token"
kill -TERM -- "-$node"
wait "$node" || true
start_cluster
add_node >>log 2>&1 || fail "no node was added"
grep -q '^node 3 ' log || fail "there is no node 3"
[ ! -e "$odd/data-cluster/node-4" ] || fail "one node too many"
# It ended before the new node had its votes: who killed another one then had no majority.
USHER_OPERATOR_TOKEN=$(cat "$odd/data-cluster/operator_token") \
  "$repository/build/release/usher" cluster status --node "http://127.0.0.1:$port" >log 2>&1 || true
grep "127.0.0.1:$((port + 102))" log | grep -qv joining || fail "node 3 has not joined"

# Ctrl-C is for everybody in the terminal: the nodes heard it, and then a second signal, which cuts off
# what is in flight. And one that somebody had paused kept all from ending.
last_words() { tail -qn 1 "$odd"/data-cluster/node-?/log; }
kill -STOP "$(cat "$odd/data-cluster/node-1/pid")"
kill -TERM -- "-$node"
wait "$node" || true
[ "$(last_words | grep -c stopped)" = 3 ] || fail "not all nodes came to their end: $(last_words)"

# Who closed the window left the nodes behind.
start_cluster
kill -HUP -- "-$node"
wait "$node" || true
[ "$(last_words | grep -c stopped)" = 3 ] || fail "the nodes go on unseen: $(last_words)"

# So did Ctrl-C where the output went through a pipe.
: >log
# shellcheck disable=SC2016
LC_ALL=C PATH=$folder/bin:$PATH setsid bash -c 'trap : TERM; "$0" cluster 2>&1 | cat >log' "$odd/dev" &
node=$!
cluster_says 'operator token:'
kill -TERM -- "-$node"
wait "$node" || true
[ "$(last_words | grep -c stopped)" = 3 ] || fail "the nodes go on behind a pipe: $(last_words)"

# It waited for a node that had lost its disk, and said nothing; or only of the first, which waits for those.
rm -r "$odd"/data-cluster/node-[23]/data{,.made}
LC_ALL=C PATH=$folder/bin:$PATH setsid "$odd/dev" cluster >log 2>&1 &
node=$!
cluster_says 'node 2 is not ready.*usher cluster replace 2'
kill -TERM -- "-$node"
wait "$node" || true

# It waited for ever for the first node, which waited for one that had ended.
mkdir -p broken/node-2/data
touch broken/node-2/data/foreign
! PATH=$folder/bin:$PATH timeout 60 "$odd/dev" cluster 2 --port $port --data broken >log 2>&1 || fail "ready with one of two"
grep -q 'node 2 exited' log || fail "it does not say who has ended"
node=
