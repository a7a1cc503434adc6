# shellcheck shell=bash
# nginx in front of a local cluster.

# Installing nginx would start one for the whole machine: it is unpacked to build/nginx instead.
find_nginx() {
  local nginx
  for nginx in "$(command -v nginx)" /usr/sbin/nginx "$PWD/build/nginx/usr/sbin/nginx"; do
    if [ -x "$nginx" ]; then
      echo "$nginx"
      return 0
    fi
  done
  mkdir -p build/nginx
  { fetch_archives build/nginx nginx && dpkg-deb -x build/nginx/nginx_*.deb build/nginx; } \
    >/dev/null 2>&1 && "$nginx" -v 2>/dev/null && echo "$nginx"
}

# As in front of the containers (deploy/compose): the rules of what may be sent twice stand there.
start_balancer() {  # FOLDER PORT NODE...
  local home=$1/balancer port=$2 nginx servers='' node as_root=''  # `folder` is a trap's
  nginx=$(find_nginx) || { say "nginx is unavailable"; return 77; }  # tests skip on 77
  for node in "${@:3}"; do servers+="  $(upstream_of "$node")"$'\n'; done
  [ "$(id -u)" != 0 ] || as_root='user root;'
  mkdir -p "$home"
  # Seen from the folder (-p): whatever its path consists of, nginx reads none.
  cat >"$home/nodes.conf" <<TEXT
client_body_temp_path body;
proxy_temp_path proxy;
fastcgi_temp_path fastcgi;
uwsgi_temp_path uwsgi;
scgi_temp_path scgi;
proxy_set_header Connection "";
upstream all_nodes {
$servers  keepalive 64;
}
TEXT
  sed -e "s|include /tmp/resolver.conf;.*|include nodes.conf;|" \
    -e "s|listen 80;|listen 127.0.0.1:$port;|" -e 's|nodes:3000|all_nodes|' \
    deploy/compose/nginx.conf >"$home/nginx.conf"
  "$nginx" -p "$home/" -e log -c nginx.conf -g "$as_root pid pid; error_log log;" ||
    { say "nginx failed to start on 127.0.0.1:$port; the port may be in use"; return 1; }
  say "load balancer at http://127.0.0.1:$port"
}

# A node that has failed rests for a second. But a 503 counts as that, and a request that gets one
# from each would close the shop: so when all rest, all are asked.
upstream_of() {  # NODE
  echo "server $1 max_fails=1 fail_timeout=1s; server $1 backup max_fails=0;"
}

# The balancer, if there is one, has one more to choose from.
balance_to() {  # FOLDER NODE
  local conf=$1/balancer/nodes.conf
  [ -s "$1/balancer/pid" ] && ! grep -qF "server $2 " "$conf" || return 0
  sed -i "s|^upstream all_nodes {|&\n  $(upstream_of "$2")|" "$conf"
  kill -HUP "$(cat "$1/balancer/pid")" 2>/dev/null || true
}
