#!/bin/sh
# Installs a Lamella bundle from the folder this file lies in. Needs no network.
set -eu
umask 022

role=@ROLE@
version=@VERSION@
prefix=/opt/lamella
owner=${SUDO_USER:-root}
system=no
key=
container='use the container (docs/guides/administrator/containers.md)'

usage() {
  cat <<TEXT
Installs Lamella $version ($role) on Linux with glibc 2.34 or newer, without a network.

  $0 --system [--owner NAME] [--prefix DIR]
        once, as root: makes the user lamella, /var/lib/lamella for it, the prefix for its owner NAME (the user of sudo, or root),
        the command /usr/local/bin/lamella, and the services lamella-$role*, which are neither enabled nor started
  $0 [--prefix DIR]
        as the owner of the prefix: checks every file and copies the program to DIR/$version, with the link DIR/current to it

  --prefix DIR   default /opt/lamella
  --key FILE     checks the signature with this public key, too (needs openssl)
TEXT
}

fail() { echo "install.sh: $1" >&2; exit 1; }

while [ $# -gt 0 ]; do
  case $1 in
    --system) system=yes ;;
    --prefix) prefix=${2:?"--prefix wants a folder"}; shift ;;
    --owner) owner=${2:?"--owner wants a name"}; shift ;;
    --key) key=$(readlink -f -- "${2:?"--key wants a file"}"); shift ;;
    --help) usage; exit 0 ;;
    *) usage >&2; exit 1 ;;
  esac
  shift
done
case $prefix in
  /*[!A-Za-z0-9._/-]* | [!/]*) fail "--prefix wants a full path of letters, digits, dots and dashes" ;;
esac
cd -- "$(dirname -- "$(readlink -f -- "$0")")"

# Nothing is trusted, run or copied before every file is what it was when it was signed, and no other file lies between them.
check_files() {
  if [ -n "$key" ]; then
    openssl dgst -sha256 -verify "$key" -signature SHA256SUMS.sig SHA256SUMS >/dev/null || fail "the signature is not by that key: do not install this"
  fi
  sha256sum --quiet --strict -c SHA256SUMS || fail "files are missing or changed: unpack the archive again"
  [ "$(find . ! -type d ! -name SHA256SUMS ! -name SHA256SUMS.sig | wc -l)" -eq "$(wc -l <SHA256SUMS)" ] || fail "there are files that nobody signed: unpack into an empty folder"
}

# Arguments: the package's names for apt-get, dnf and zypper.
advise() {
  if command -v apt-get >/dev/null; then echo "as root: apt-get install $1"
  elif command -v dnf >/dev/null; then echo "as root: dnf install $2"
  elif command -v zypper >/dev/null; then echo "as root: zypper install $3"
  else echo "install the package that has it"
  fi
}

# Arguments: the library, then its packages as for advise.
require_library() {
  PATH=$PATH:/sbin:/usr/sbin ldconfig -p | grep -F "$1 " >/dev/null || fail "the system lacks $1; $(advise "$2" "$3" "$4")"
}

require_glibc() {
  [ "$(uname -m)" = x86_64 ] || fail "this bundle is for x86-64, and this machine is $(uname -m)"
  glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null) || fail "this system has no glibc; $container"
  oldest=$(printf '%s\n' "$glibc" 'glibc 2.34' | sort -V | head -n 1)
  [ "$oldest" = 'glibc 2.34' ] || fail "this system has $glibc, and Lamella needs 2.34; $container"
}

# Lets the system's loader link each native library of a program folder, without running it. Prints the loader's complaints.
list_loader_faults() {
  for library in "$1"/*.so* "$1"/openslide/*.so*; do
    [ -f "$library" ] || continue
    # Lamella never loads these: .NET's tracing, and libtorch's parts for Python.
    case ${library##*/} in libcoreclrtraceptprovider.so | libtorch_python.so | libnnapi_backend.so) continue ;; esac
    # SQLite relies on the libm that .NET has loaded.
    LD_TRACE_LOADED_OBJECTS=1 LD_BIND_NOW=1 LD_WARN=1 /lib64/ld-linux-x86-64.so.2 --preload libm.so.6 --library-path "$1:$1/openslide" "$library" 2>&1 |
      grep -E 'not found|undefined symbol|error while' | grep -v 'weak version' | head -n 2
  done
}

# What the program takes from the system, so that the system's updates reach it.
check_system() {
  require_glibc
  require_library libstdc++.so.6 libstdc++6 libstdc++ libstdc++6
  require_library libgcc_s.so.1 libgcc-s1 libgcc libgcc_s1
  require_library libssl.so.3 libssl3 openssl-libs libopenssl3
}

# The one step for root.
set_up_system() {
  [ "$(id -u)" -eq 0 ] || fail "--system is for root"
  getent passwd "$owner" >/dev/null || fail "there is no user '$owner'"
  getent passwd lamella >/dev/null || PATH=$PATH:/usr/sbin useradd --system --user-group --home-dir /var/lib/lamella --no-create-home --shell /usr/sbin/nologin lamella
  install -d -m 700 -o lamella -g lamella /var/lib/lamella
  install -d -m 755 -o "$owner" "$prefix"
  # The manual keeps backups here, and RHEL has no such folder.
  mkdir -p /var/backups
  install -d -m 755 /etc/systemd/system
  for unit in systemd/*.service; do
    sed "s|/opt/lamella/|$prefix/|" "$unit" >"/etc/systemd/system/${unit##*/}"
    chmod 644 "/etc/systemd/system/${unit##*/}"
  done
  ln -sfn "$prefix/current/bin/lamella" /usr/local/bin/lamella
  if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
  echo "Ready. Now, as $owner: $(pwd)/install.sh --prefix $prefix"
}

# Copied beside its place and then renamed: a version is there as a whole or not at all.
copy_program() {
  [ -d "$prefix" ] && [ -w "$prefix" ] || fail "'$prefix' is not there or not yours: as root, $0 --system --owner $(id -un) --prefix $prefix"
  if [ -e "$prefix/$version" ]; then
    cmp -s SHA256SUMS "$prefix/$version/SHA256SUMS" || fail "another build of $version is in '$prefix/$version': stop the service, move that folder away, and try again"
  else
    needed=$(du -sk . | cut -f1)
    free=$(df -Pk "$prefix" | awk 'NR == 2 { print $4 }')
    [ "$free" -gt "$needed" ] || fail "'$prefix' has $((free / 1024)) MB free, $((needed / 1024)) MB are needed"
    rm -rf -- "$prefix/.$version.part"
    mkdir -- "$prefix/.$version.part"
    cp -R -- . "$prefix/.$version.part/"
    mv -- "$prefix/.$version.part" "$prefix/$version"
  fi
  faults=$(list_loader_faults "$prefix/$version/program")
  [ -z "$faults" ] || fail "native libraries do not load, so $version is not in use. Update the system, or $container. The loader reports:
$faults"
  if [ "$role" = site ] && [ ! -x /usr/bin/bwrap ]; then
    "$prefix/$version/program/bwrap" --version >/dev/null || echo "Note: the bundle's bubblewrap does not start here; $(advise bubblewrap bubblewrap bubblewrap)" >&2
  fi
  ln -sfn "$version" "$prefix/.current.new"
  mv -T -- "$prefix/.current.new" "$prefix/current"
  if [ "$role" = site ]; then page=install-hospital.md; else page=install-coordinator.md; fi
  echo "Installed: $prefix/$version. The command: $prefix/current/bin/lamella. What follows: $prefix/current/docs/guides/administrator/$page"
}

check_files
check_system
if [ "$system" = yes ]; then set_up_system; else copy_program; fi
