# shellcheck shell=bash
# GCC, CMake and Node.js in the versions that Usher needs. Debian's are older, so ./dev uses those on
# the PATH, or else installs conda-forge's to build/toolchain.

readonly gcc_version=16 cmake_version=4.4 node_version=26
toolchain=$(realpath -m build/toolchain)
[[ :$PATH: = *":$toolchain/bin:"* ]] || PATH=$toolchain/bin:$PATH

has_version() {  # MINIMUM COMMAND...: compares the first number that the command prints
  local found
  found=$("${@:2}" 2>/dev/null | grep -oE -m 1 '[0-9]+(\.[0-9]+)*') || return 1
  printf '%s\n' "$1" "$found" | sort --check=quiet --version-sort
}

# Each package has its own prefix, so that the linker does not find the libraries that another one
# depends on. Only the named programs join the PATH, for the same reason.
install_tool() {  # TITLE PACKAGE VERSION [PROGRAM...]
  local prefix=$toolchain/$2 program
  if ! command -v micromamba >/dev/null; then
    say "Usher needs $1 $3 or later. Put it on the PATH, or install micromamba so that ./dev can fetch it."
    return 1
  fi
  say "installing $1 $3 to build/toolchain"
  rm -rf "$prefix"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge \
    "$2=$3" >&2 || return 1
  mkdir -p "$toolchain/bin"
  for program in "${@:4}"; do ln -sf "../$2/bin/$program" "$toolchain/bin/"; done
  PATH=$toolchain/bin:$PATH
}

# conda-forge's GCC has its own C library. The wrappers make it use Debian's headers and libraries.
install_gcc() {
  local machine package=gxx_impl_linux-64 program
  machine=$(uname -m)
  [ "$machine" = x86_64 ] || package=gxx_impl_linux-$machine
  install_tool GCC "$package" "$gcc_version" || return 1
  for program in cc gcc c++ g++; do
    cat >"$toolchain/bin/$program" <<WRAPPER
#!/bin/sh
exec "\${0%/*}/../$package/bin/$machine-conda-linux-gnu-$program" --sysroot=/ \\
  -B/usr/lib/$machine-linux-gnu -idirafter /usr/include/$machine-linux-gnu "\$@"
WRAPPER
    chmod +x "$toolchain/bin/$program"
  done
  hash -r
}

need_cmake() {
  has_version "$cmake_version" cmake --version ||
    install_tool CMake cmake "$cmake_version" cmake cpack ctest
}

need_compiler() {
  need_cmake || return 1
  has_version "$gcc_version" "${CXX:-c++}" -dumpversion || install_gcc
}

need_node() {
  { has_version "$node_version" node --version && command -v npm >/dev/null; } ||
    install_tool Node.js nodejs "$node_version" node npm npx
}
