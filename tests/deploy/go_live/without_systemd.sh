# shellcheck shell=bash
# What the guide's commands need on a server that has neither a network nor systemd.

sudo() { "$@"; }

unit_value() { sed -n "s/^$2=//p" "/lib/systemd/system/$1.service"; }

# Caddy's package starts it. The test's two additions name the stand-ins for ACME and Stripe.
apt() {
  local word archives=()
  for word in "${@:2}"; do
    if [ -f "$word" ]; then archives+=("$word"); else archives+=("$word"_*.deb); fi
  done
  dpkg --install "${archives[@]}" >/dev/null || return
  sed -i '1i {\n\tacme_ca https://127.0.0.1:14000/dir\n}' /etc/caddy/Caddyfile
  sed -i "/^\[payments\]/a stripe_base_url = \"$STAND_IN\"" /etc/usher/production.toml
  HOME=/var/lib/caddy setpriv --reuid caddy --regid caddy --clear-groups --inh-caps +net_bind_service \
    --ambient-caps +net_bind_service sh -c "exec $(unit_value caddy ExecStart)" >caddy.log 2>&1 &
  echo $! >caddy.pid
  wait_for http://127.0.0.1:2019/config/
}

wait_for() { curl -fs -o /dev/null --retry 60 --retry-delay 1 --retry-all-errors "$1"; }

start_usher() {
  local folder
  systemd-analyze verify --man=no usher.socket usher.service || return
  for folder in $(unit_value usher StateDirectory); do install -d -m 700 -o nobody "/var/lib/$folder"; done
  (
    set -a
    # shellcheck source=/dev/null
    . "$(unit_value usher EnvironmentFile)"
    cd "$(unit_value usher WorkingDirectory)" || exit
    exec setpriv --reuid nobody --regid nogroup --clear-groups sh -c "exec $(unit_value usher ExecStart)"
  ) >usher.log 2>&1 &
  wait_for http://127.0.0.1:3000/readyz
}

systemctl() {
  case $* in
    'reload caddy') sh -c "$(unit_value caddy ExecReload)" 2>>caddy.log ;;
    'enable --now usher.socket usher.service') start_usher ;;
    *) echo "the test does not know: systemctl $*" >&2 && return 1 ;;
  esac
}
