# shellcheck shell=bash
# Installs or unpacks the package groups of deploy/packages.txt.

readonly container_hint="To run Usher in containers instead: docker compose up --build"

system_release() {  # prints e.g. debian-12
  # shellcheck source=/dev/null
  (source /etc/os-release && echo "${ID:-linux}-${VERSION_ID:-unknown}") 2>/dev/null || uname -s
}

is_supported_system() { [[ $(system_release) = debian-1[23] ]]; }

warn_if_unsupported() {
  if is_supported_system || [ -n "${has_warned:-}" ]; then return 0; fi
  has_warned=1
  say "./dev supports Debian 12 and 13; on $(system_release) the build may fail. $container_hint"
}

packages_of() {  # GROUP: its packages, named as this Debian release names them
  sed -n "/^# \[$1\]/,/^# \[/p" deploy/packages.txt | awk -v release="$(system_release):" '
    $1 == "#" && $2 == release { renamed[$3] = $5 }
    /^[^#]/ { print ($1 in renamed) ? renamed[$1] : $1 }'
}

as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

apt() {
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 "$@" >&2
}

is_installed() {
  [ "$(dpkg-query -W -f='${db:Status-Status}' "$1" 2>/dev/null | cut -c1-9)" = installed ]
}

install_packages() {  # PACKAGE...
  apt install --no-install-recommends "$@" || return 1
  # Debian enables Erlang's name server, which listens on all addresses. The lab does not use it.
  if [[ " $* " = *" erlang-base "* && -d /run/systemd/system ]]; then
    as_root systemctl disable --now epmd.socket epmd.service >&2 || say "could not disable epmd"
  fi
}

need() {  # GROUP...: installs what is missing of these groups, and a compiler for those that build
  need_packages "$@" || return 1
  [[ ! " $* " =~ \ (build|workbook)\  ]] || need_compiler
}

need_packages() {  # GROUP...
  local group package missing=()
  warn_if_unsupported
  if ! command -v apt-get >/dev/null; then
    say "apt-get not found: install the equivalents of deploy/packages.txt ($*) yourself"
    return 0
  fi
  for group in "$@"; do
    for package in $(packages_of "$group"); do
      is_installed "$package" || missing+=("$package")
    done
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  say "installing ${missing[*]}"
  # A fresh machine has no package lists, and old lists name files that are gone: so update only then.
  install_packages "${missing[@]}" && return 0
  apt update && install_packages "${missing[@]}" && return 0
  say "could not install the packages. $container_hint"
  return 1
}

# Go and etcd/raft, for nodes with peers. Installing them would bring 147 packages, as what belongs to
# an etcd server comes with them; all that is compiled are these few, so they are unpacked to build/go,
# once, with no rights. Where that fails, all else is built and tested.
need_cluster() {
  local log
  if has_cluster || ! command -v apt-get >/dev/null; then return 0; fi  # need() has said so
  say "unpacking Go and etcd/raft to build/go"
  log=$(unpack cluster build/go 2>&1) && return 0
  rm -rf build/go.new
  say "building without cluster support: $(grep -v '^ *$' <<<"$log" | tail -n 1)"
}

has_cluster() {
  local package
  [ "$(cat build/go/packages 2>/dev/null)" != "$(packages_of cluster)" ] || return 0
  for package in $(packages_of cluster); do is_installed "$package" || return 1; done
}

# The broker to which events are bridged, and its library, for the tests of that: unpacked, as a
# nats-server that is installed runs from then on.
need_nats() {
  [ "$(cat build/nats/packages 2>/dev/null)" != "$(packages_of nats)" ] || return 0
  command -v apt-get >/dev/null || return 0
  say "unpacking nats-server to build/nats"
  unpack nats build/nats >/dev/null 2>&1 || say "nats-server is unavailable; its tests will be skipped"
  rm -rf build/nats.new
}

# What judges deploy/kubernetes: its types, and its API server. Debian 12 has no such server, and a
# kubectl that knows too little of kustomize: they are conda-forge's, where there is micromamba.
# Else those of the PATH are taken, or the tests say that they are skipped.
need_kubernetes() {
  local programs=$PWD/build/kubernetes/programs
  if [ ! -x "$programs/bin/kubectl" ] && command -v micromamba >/dev/null; then
    say "installing kubectl and an API server to build/kubernetes"
    micromamba create --yes --quiet --prefix "$programs" --override-channels --channel conda-forge \
      kubernetes-client=1.34 kubernetes-server=1.34 etcd >&2 || say "installation failed; the Kubernetes tests will be skipped"
  fi
  [ -x "$programs/bin/kubectl" ] || command -v kubectl >/dev/null || return 0
  [ -d build/kubernetes/node_modules/kubernetes-types ] || ! need_node ||
    npm install --prefix build/kubernetes --no-save --no-audit --no-fund kubernetes-types@1.30.0 \
      typescript@7 yaml@2 >&2 || say "cannot install the Kubernetes type definitions"
}

# An S3-compatible server, which Debian does not have.
need_seaweedfs() {
  [ ! -x build/seaweedfs/bin/weed ] && command -v micromamba >/dev/null || return 0
  say "installing SeaweedFS to build/seaweedfs"
  micromamba create --yes --quiet --prefix "$PWD/build/seaweedfs" --override-channels --channel conda-forge \
    seaweedfs=4.18 >&2 || say "installation failed; the tests with a bucket will be skipped"
}

need_live_archives() {
  local packages
  ! compgen -G 'build/live/pebble_*.deb' >/dev/null || return 0
  mapfile -t packages < <(packages_of live)
  mkdir -p build/live
  fetch_archives build/live "${packages[@]}" || say "caddy and pebble are unavailable; their test will be skipped"
}

unpack() {  # GROUP FOLDER
  local packages folder package
  mapfile -t packages < <(packages_of "$1")
  folder=$PWD/$2.new
  rm -rf "$folder" && mkdir -p "$folder/archives"
  fetch_archives "$folder/archives" "${packages[@]}" ||
    { fresh_package_lists && fetch_archives "$folder/archives" "${packages[@]}"; } || return 1
  for package in "$folder"/archives/*.deb; do
    # The standard library's prebuilt parts are of no use here, and half of it all.
    dpkg-deb --fsys-tarfile "$package" | tar -x -C "$folder" --exclude './usr/lib/go-*/pkg/linux_*' \
      --exclude './usr/share/go-*/test' --exclude ./usr/share/doc --exclude ./usr/share/lintian ||
      return 1
  done
  rm -r "$folder/archives"
  printf '%s\n' "${packages[@]}" >"$folder/packages"
  rm -rf "$2" && mv "$folder" "$2"
}

fetch_archives() {  # FOLDER PACKAGE...
  local folder=$1
  shift
  (cd "$folder" && apt-get -qq -o APT::Sandbox::User=root -o Acquire::http::Timeout=10 download "$@")
}

fresh_package_lists() {
  local sudo=()
  [ "$(id -u)" = 0 ] || sudo=(sudo -n)
  "${sudo[@]}" apt-get -qq -o DPkg::Lock::Timeout=300 -o Acquire::http::Timeout=10 update
}
