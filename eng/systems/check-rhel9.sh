#!/usr/bin/env bash
# Installs a site's bundle and runs its demo on a stand-in for RHEL 9: this system with glibc 2.34 and libstdc++ 11 from conda-forge,
# without its own OpenSlide, and with a bubblewrap that lacks --disable-userns, as 0.6 does. Argument: a bundle; without one, it is built.
# It needs micromamba. It does not test RHEL's kernel, systemd, OpenSSL, bubblewrap, dnf, SELinux or FIPS mode.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
tools=$root/artifacts/tools/rhel9
system=/usr/lib/x86_64-linux-gnu

skip() { echo "$1"; exit 77; }

fetch_libraries() {
  [[ ! -d $tools/x86_64-conda-linux-gnu ]] || return 0
  command -v micromamba >/dev/null || skip "it takes micromamba"
  micromamba create -q -y -p "$tools" --override-channels -c conda-forge --no-deps sysroot_linux-64=2.34 libstdcxx-ng=11.2 libgcc-ng=11.2
}

# Arguments: a file, and the system's file that it covers.
cover() { mounts+=(--ro-bind "$1" "$(readlink -f -- "$2")"); }

prepare_stand_in() {
  local file
  for file in ld-linux-x86-64.so.2 lib{c,m}.so.6 lib{dl,resolv}.so.2 libpthread.so.0 librt.so.1; do
    cover "$tools/x86_64-conda-linux-gnu/sysroot/lib64/$file" "$system/$file"
  done
  for file in libstdc++.so.6 libgcc_s.so.1; do cover "$tools/lib/$file" "$system/$file"; done
  cover "$tools/x86_64-conda-linux-gnu/sysroot/usr/bin/getconf" /usr/bin/getconf
  touch empty
  for file in "$system"/libopenslide.so.?; do cover "$work/empty" "$file"; done
  cat >old-bwrap <<SCRIPT
#!/bin/sh
case "\$*" in *--disable-userns*) echo "bwrap: Unknown option --disable-userns" >&2; exit 1 ;; esac
exec "$work/bundle/program/bwrap" "\$@"
SCRIPT
  chmod +x old-bwrap
  cover "$work/old-bwrap" /usr/bin/bwrap
}

on_rhel9() { env -i PATH=/usr/bin:/bin HOME="$work" TMPDIR="${TMPDIR:-/tmp}" bwrap --dev-bind / / "${mounts[@]}" "$@"; }

# Arguments: words of the expected error, then the command.
expect_failure() {
  if "${@:2}" >said 2>&1; then echo "This passed and must fail: ${*:2}"; exit 1; fi
  grep -m 1 -- "$1" said || { cat said; exit 1; }
}

[[ -d $system ]] || skip "it takes Debian on x86-64"
bwrap --dev-bind / / true || skip "it takes bubblewrap with user namespaces"
fetch_libraries
work=$(mktemp -d)
trap 'rm -rf -- "$work"' EXIT
(($# > 0)) || "$root/lamella" bundle --role site --out "$work/site.tar.gz"
mkdir "$work"/{bundle,prefix}
tar -xzf "${1:-$work/site.tar.gz}" -C "$work/bundle" --strip-components 1
cd -- "$work"
mounts=()
prepare_stand_in
[[ $(on_rhel9 getconf GNU_LIBC_VERSION) == "glibc 2.34" ]]
install=(bundle/install.sh --prefix "$work/prefix")
lamella=$work/prefix/current/bin/lamella

echo "== The installer sends an older system to the container, and names a library that does not load"
printf '#!/bin/sh\necho glibc 2.28\n' >old-getconf
chmod +x old-getconf
expect_failure 'has glibc 2.28.*container' on_rhel9 --ro-bind old-getconf /usr/bin/getconf "${install[@]}"
expect_failure 'librt.so.1: file too short' on_rhel9 --ro-bind empty "$system/librt.so.1" "${install[@]}"
[[ ! -e $lamella ]]

echo "== The bundle installs, and a sandboxed worker loads every library"
on_rhel9 "${install[@]}"
on_rhel9 "$lamella" site doctor site | tee findings || true
[[ $(grep -cE '^pass +(sandbox|engine|slides|libraries) ' findings) == 4 ]]

echo "== The doctor names each library that does not load"
for library in libLibTorchSharp.so libonnxruntime.so libvips.so.42 libe_sqlite3.so openslide/libcairo.so.2; do
  on_rhel9 --ro-bind empty "$(readlink -f "prefix/current/program/$library")" "$lamella" site doctor site >findings || true
  grep "$library: file too short" findings || { cat findings; exit 1; }
done

# Debian's bash needs Debian's glibc, so this step keeps it.
echo "== A worker starts where /bin/sh is bash"
bwrap --dev-bind / / --ro-bind /bin/bash "$(readlink -f /bin/sh)" "$lamella" site doctor site >findings || true
grep -E '^pass +engine ' findings || { cat findings; exit 1; }

echo "== The demo runs in the sandbox"
on_rhel9 "$lamella" demo --out demo | tee said
if grep 'cannot run in a sandbox' said; then exit 1; fi
on_rhel9 "$lamella" passport check demo/passport
echo "Every check on the libraries of RHEL 9 passed."
