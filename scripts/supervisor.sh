# shellcheck shell=bash
# Starts, watches and stops the processes of a local cluster.

program=usher  # the executable that the nodes run

begin_nodes() {  # PROGRAM FOLDER
  program=$1
  local node pids=''
  for node in "$2"/node-*; do ! runs "$node" || pids+=" $(cat "$node/pid")"; done
  [ -z "$pids" ] || die "nodes are already running in $2; stop them with:  kill$pids"
  mkdir -p "$2"
  keep_key "$2/jwt_key" "${JWT_KEY:-}"
  keep_key "$2/operator_token" "${USHER_OPERATOR_TOKEN:-}"
}

# Whatever answers at a node's port would be taken for that node.
need_port() {  # PORT
  ! (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null ||
    die "127.0.0.1:$1 is already in use: stop that process, or choose another port"
}

# Until it is interrupted. A node is ready when PATH is 200.
serve_nodes() {  # FOLDER PORT PATH K...
  local folder=$1 port=$2 k nodes_at=()
  for k in "${@:4}"; do need_port $((port + k - 1)); done
  trap 'end_cluster "$folder"; exit 0' INT TERM
  # Its window was closed; or its pipe, which the shell may notice before it comes to the trap above.
  trap 'exec >/dev/null 2>&1; end_cluster "$folder"; exit 0' HUP PIPE
  for k in "${@:4}"; do
    sh "$folder/node-$k/command"
    nodes_at+=("127.0.0.1:$((port + k - 1))")
  done
  wait_until_ready "$@"
  start_balancer "$folder" $((port - 1)) "${nodes_at[@]}" || say "no load balancer: connect to any node directly"
  echo "$port" >"$folder/port"  # before anybody is told that he may add a node
  say "the cluster is ready"
  for k in "${@:4}"; do ! runs "$folder/node-$k" || say_node "$folder" "$k" "$port"; done
  say_token "$folder"
  watch_cluster "$folder" "$port"
}

say_token() {  # FOLDER
  # shellcheck disable=SC2016
  printf 'operator token:  export USHER_OPERATOR_TOKEN="$(cat %q)"\n' "$1/operator_token"
}

say_node() {  # FOLDER K PORT
  printf "node %s  http://127.0.0.1:%s  kill -9 \$(cat %q)\n        restart:  sh %q\n" \
    "$2" $(($3 + $2 - 1)) "$1/node-$2/pid" "$1/node-$2/command"
}

# The nodes share it, and a command that starts one again in another terminal must find it.
keep_key() {  # FILE WANTED
  [ -n "$2" ] || [ ! -s "$1" ] || return 0
  (umask 077 && printf '%s\n' "${2:-$(od -An -v -tx1 -N32 /dev/urandom | tr -d ' \n')}" >"$1")
}

# One line for any shell, of absolute paths. The key is in no argument, where others could read it.
# A node has a session of its own: Ctrl-C would reach it, too, and the signal that follows be its
# second, which cuts off what is in flight. It holds a lock for as long as it runs: a second one
# would end, but `pid` would name that one.
write_command() {  # NODE_FOLDER [`serve` arguments]
  local folder=$1 key token order_ttl=''
  shift
  mkdir -p "$folder"
  key="\"\$(cat $(quoted "${folder%/*}/jwt_key"))\""
  token="\"\$(cat $(quoted "${folder%/*}/operator_token"))\""
  # All nodes must have the same, also those that come later.
  [ "$program" != usher ] || order_ttl=" --order-ttl \"\$(cat $(quoted "${folder%/*}/order_ttl"))\""
  {
    printf 'cd %s; if flock -w 5 9; then ' "$(quoted "${called_from:?}")"
    printf 'JWT_KEY=%s USHER_OPERATOR_TOKEN=%s setsid %s%s </dev/null >>%s 2>&1 & echo $! >%s; ' \
      "$key" "$token" "$(quoted "$PWD/build/release/$program" serve --data "$folder/data" "$@")" \
      "$order_ttl" "$(quoted "$folder/log")" "$(quoted "$folder/pid")"
    printf 'else echo "this node is already running" >&2; false; fi 9>%s\n' "$(quoted "$folder/running")"
  } >"$folder/command"
}

# For sh, which can't read what %q makes of a letter that the locale lacks: $'\303\274'.
quoted() {  # WORD...
  local word quote="'" escaped="'\\''" words=''
  for word; do words+=" '${word//$quote/$escaped}'"; done
  printf '%s' "${words# }"
}

runs() {  # NODE_FOLDER: that node's process is there, and no other has its number by now
  local pid look
  pid=$(cat "$1/pid" 2>/dev/null) || return 1
  for look in first second; do
    ! grep -qaF "/${1##*/}/" "/proc/$pid/cmdline" 2>/dev/null || return 0
    # A process has no arguments for a moment while it begins a program.
    [ $look = first ] && [ -e "/proc/$pid" ] && sleep 0.1 || return 1
  done
}

answer_to() {  # PORT PATH: with its head; nothing if there is none
  { exec 3<>"/dev/tcp/127.0.0.1/$1"; } 2>/dev/null || return 0
  printf 'GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n' "$2" >&3
  timeout 5 cat <&3 2>/dev/null || true
  exec 3>&-
}

is_ready() { [[ $(answer_to "$@") == 'HTTP/1.1 200 '* ]]; }  # PORT PATH

why_not_ready() {  # PORT: nothing if it is
  local answer
  answer=$(answer_to "$1" /readyz)
  [ -n "$answer" ] || echo "no response"
  sed -n 's/.*"message":"\([^"]*\).*/\1/p' <<<"$answer"
}

# Each look is at all nodes: the first may be waiting for a later one, which alone knows why.
wait_until_ready() {  # FOLDER PORT PATH K...
  local k why looks waiting
  local -A said=()
  for ((looks = 1; ; looks++)); do
    waiting=()
    for k in "${@:4}"; do
      if runs "$1/node-$k"; then
        is_ready $(($2 + k - 1)) "$3" || waiting+=("$k")
      elif ! was_removed "$1/node-$k"; then  # while it was away
        tail -n 5 "$1/node-$k/log" >&2
        end_cluster "$1"
        die "node $k exited; the last lines of $1/node-$k/log are above"
      fi
    done
    [ ${#waiting[@]} -gt 0 ] || return 0
    sleep 0.2
    ((looks % 25 == 0)) || continue
    for k in "${waiting[@]}"; do
      why=$(why_not_ready $(($2 + k - 1)))
      [[ -z $why || $why = "${said[$k]:-}" ]] || say "node $k is not ready: $why"
      said[$k]=$why
    done
    ((looks > 25)) || say_token "$1"
  done
}

watch_cluster() {  # FOLDER PORT: says who ends and who comes back, until it is interrupted
  local node k
  local -A is=()
  while true; do
    for node in "$1"/node-*; do
      k=${node##*-}
      if runs "$node"; then
        [ "${is[$k]:-up}" = up ] || say "node $k restarted"
        is[$k]=up
        # Whoever has added it may have been interrupted.
        ! has_place "$node" || balance_to "$1" "127.0.0.1:$(($2 + k - 1))"
      elif [ "${is[$k]:-}" = up ]; then
        if was_removed "$node"; then
          say "node $k has left the cluster"
        else
          say "node $k exited. Restart it with:  sh $(printf %q "$node/command")"
        fi
        is[$k]=down
      fi
    done
    sleep 1 &
    wait $!  # which a signal interrupts
  done
}

end_nodes() {  # NODE_FOLDER...
  local node
  for node; do ! runs "$node" || kill "$(cat "$node/pid")" 2>/dev/null || true; done
  for node; do
    # Who was paused (kill -STOP) hears of it only now.
    while runs "$node"; do
      kill -CONT "$(cat "$node/pid")" 2>/dev/null || true
      sleep 0.1
    done
  done
}

end_cluster() {  # FOLDER: also nodes that were started again elsewhere
  trap '' INT TERM HUP PIPE
  say "stopping the nodes" || true  # a `tee` behind it has had that Ctrl-C, too
  [ ! -s "$1/balancer/pid" ] || kill "$(cat "$1/balancer/pid")" 2>/dev/null || true
  end_nodes "$1"/node-*
}
