# shellcheck shell=bash
# ./dev cluster and ./dev blog: the members and ports of a local cluster.

declare -a page  # set by find_page

cluster() {  # [N] [--port P] [--data DIR] [--order-ttl T], or: add [--data DIR], or: restart K [--data DIR]
  local nodes='' port='' folder=$PWD/data-cluster order_ttl=15m usage="usage: cluster [N] [--port P] [--data DIR] [--order-ttl T]"
  case ${1:-} in
    add) add_node "${@:2}"; return ;;
    restart) restart_node "${@:2}"; return ;;
  esac
  if [[ ${1:-} =~ ^[0-9]+$ ]]; then nodes=$1 && shift; fi
  while [ $# -gt 0 ]; do
    [ $# -gt 1 ] || die "$usage"
    case $1 in
      --port) port=$2 ;;
      --data) folder=$(cluster_folder --data "$2") ;;
      --order-ttl) order_ttl=$2 ;;
      *) die "$usage" ;;
    esac
    shift 2
  done
  keep_shape "$folder"
  [[ $nodes =~ ^[2-9]$ ]] || die "a cluster has 2 to 9 nodes; for a single node use ./dev run"
  [[ $port =~ ^[1-5]?[0-9]{4}$ ]] || die "--port must be between 1000 and 59999"
  build_shop
  has_cluster || die "cannot build the Raft library: Go or etcd/raft is missing"
  local k all
  find_page
  begin_nodes usher "$folder"
  echo "$order_ttl" >"$folder/order_ttl"
  for ((k = 1; k <= nodes; k++)); do
    write_command "$folder/node-$k" --config "$PWD/config/usher.toml" \
      --listen "127.0.0.1:$((port + k - 1))" --set "cluster.first_nodes=$(links_from "$port" "$nodes")" \
      --set "mail.folder=$folder/mail" --set "archive.url=file://$folder/archive" \
      --set "cluster.node=$k" --set server.trusted_proxies=127.0.0.1 "${page[@]}"
  done
  mapfile -t all < <(nodes_in "$folder")
  serve_nodes "$folder" "$port" /readyz "${all[@]}"
}

# Sets `nodes`, those that it begins with, and `port`, where they were not said. A cluster that is
# there keeps the first, and the second if nodes were added: the others look for them there.
keep_shape() {  # FOLDER
  local first kept_port
  kept_port=$(cat "$1/port" 2>/dev/null || echo 3001)
  first=$({ grep -ls cluster.first_nodes "$1"/node-*/command || true; } | wc -l)
  [ "$first" = 0 ] || [ "${nodes:-$first}" = "$first" ] ||
    die "the cluster in $1 was created with $first nodes: omit the node count, or choose another --data"
  ! grep -qs cluster.join "$1"/node-*/command || [ "${port:-$kept_port}" = "$kept_port" ] ||
    die "the cluster in $1 has added nodes and must keep port $kept_port: omit --port"
  [ "$first" != 0 ] || first=3
  nodes=${nodes:-$first} port=${port:-$kept_port}
}

cluster_folder() {  # [--data DIR]
  [ $# != 0 ] || set -- --data "$PWD/data-cluster"
  [ "$1 $#" = "--data 2" ] || die "usage: cluster {add | restart K} [--data DIR]"
  (cd "${called_from:?}" && realpath -m "$2")
}

nodes_in() {  # FOLDER: the numbers of those that can be started and belong to the cluster
  local command node
  for command in "$1"/node-*/command; do
    node=${command%/command}
    [ ! -e "$command" ] || was_removed "$node" || was_never_added "$node" || echo "${node##*-}"
  done | sort -n
}

was_removed() {  # NODE_FOLDER: it has heard so, and has ended
  tail -n 5 "$1/log" 2>/dev/null | grep -q 'was removed from its cluster'
}

was_never_added() {  # NODE_FOLDER: it has no place yet, as whoever was to add it was interrupted
  grep -qsx 'node 0' "$1/data/cluster"
}

has_place() {  # NODE_FOLDER
  grep -qsx 'node [1-9]' "$1/data/cluster"
}

restart_node() {  # K [--data DIR]
  local node
  node=$(cluster_folder "${@:2}")/node-${1:-}
  [ -e "$node/command" ] || die "cluster restart K [--data DIR]: $node does not exist"
  end_nodes "$node"
  sh "$node/command"
}

add_node() {  # [--data DIR]
  local folder port k=1 asked=1 at usher=$PWD/build/release/usher
  folder=$(cluster_folder "$@")
  port=$(cat "$folder/port" 2>/dev/null) || die "no cluster in $folder: start one with ./dev cluster"
  until runs "$folder/node-$asked"; do
    asked=$((asked + 1))
    [ "$asked" -lt 100 ] || die "no node is running in $folder: start them with ./dev cluster"
  done
  while [ -e "$folder/node-$k" ] && ! was_never_added "$folder/node-$k"; do k=$((k + 1)); done
  # The cluster would give it the number of one that has gone, and nobody would find its folder.
  [ "$k" -le 9 ] || die "the cluster in $folder has used all nine node IDs: create a new one with --data"
  end_nodes "$folder/node-$k"
  need_port $((port + k - 1))
  rm -f "$folder/node-$k/log"
  find_page
  at=127.0.0.1:$((port + 100 + k - 1))
  write_command "$folder/node-$k" --config "$PWD/config/usher.toml" \
    --listen "127.0.0.1:$((port + k - 1))" --set "cluster.join=$(links_from "$port" $((k > asked ? k - 1 : asked)))" \
    --set "mail.folder=$folder/mail" --set "archive.url=file://$folder/archive" \
    --set "cluster.listen=$at" --set server.trusted_proxies=127.0.0.1 "${page[@]}"
  sh "$folder/node-$k/command"
  until grep -q 'usher cluster add' "$folder/node-$k/log" 2>/dev/null ||
    has_place "$folder/node-$k"; do  # by somebody who was interrupted then
    runs "$folder/node-$k" || die "node $k exited: $(tail -n 3 "$folder/node-$k/log")"
    sleep 0.2
  done
  # It is ready before it votes, and until then the cluster can lose no more than before.
  USHER_OPERATOR_TOKEN=$(cat "$folder/operator_token") \
    "$usher" cluster add "$at" --wait 10m --node "http://127.0.0.1:$((port + asked - 1))"
  until is_ready $((port + k - 1)) /readyz; do
    runs "$folder/node-$k" || die "node $k exited: $(tail -n 3 "$folder/node-$k/log")"
    sleep 0.2
  done
  balance_to "$folder" "127.0.0.1:$((port + k - 1))"
  say_node "$folder" $k "$port"
}

links_from() {  # PORT NODES: where they listen for each other
  local k links=''
  for ((k = 0; k < $2; k++)); do links+=,127.0.0.1:$(($1 + 100 + k)); done
  echo "${links#,}"
}

blog() {  # [--nodes N] [usher-blog arguments]
  local nodes=1 port=4005 folder=$PWD/data-blog k all
  if [ "${1:-}" = --nodes ]; then
    nodes=${2:-}
    [[ $nodes =~ ^[1-9]$ ]] || die "blog --nodes must be between 1 and 9"
    shift 2
  fi
  need build
  [ "$nodes" = 1 ] || need_cluster
  say "building usher-blog (release)"
  build release --target usher-blog >&2
  [ "$nodes" != 1 ] || exec_there "$PWD/build/release/usher-blog" serve --data "$folder" "$@"
  has_cluster || die "cannot build the Raft library: Go or etcd/raft is missing"
  folder=$PWD/data-cluster/blog
  begin_nodes usher-blog "$folder"
  for ((k = 1; k <= nodes; k++)); do
    write_command "$folder/node-$k" --listen "127.0.0.1:$((port + k - 1))" \
      --first-nodes "$(links_from $port "$nodes")" --node "$k" "$@"
  done
  mapfile -t all < <(seq "$nodes")
  serve_nodes "$folder" $port /posts "${all[@]}"
}
