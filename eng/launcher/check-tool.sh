#!/usr/bin/env bash
# Makes a release and this clone's own packages. Installs the .NET tool from each outside the checkout, and runs the demo and a pilot.
# Argument: an empty folder.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
cd -- "$1"

fail() {
  echo "$1" >&2
  exit 1
}

# Arguments: the system, the endings of the other systems' native libraries.
require_own_libraries() {
  local files
  files=$(python3 -m zipfile --list release/packages/Lamella."$1".*.nupkg)
  grep -qE "/$1/(lib)?torch_cpu\." <<<"$files" || fail "The tool for $1 lacks its tensor engine."
  ! grep -E "$2" <<<"$files" || fail "The tool for $1 has these libraries of another system."
}

# Arguments: a new folder, the folder of packages.
try_tool() (
  mkdir "$1"
  cd -- "$1"
  "${DOTNET_HOST_PATH:-dotnet}" tool install --tool-path tool Lamella --source "$2"
  [[ $(tool/lamella site join --help) == *$'\n  lamella site join '* ]] || fail "The tool's help names another command."
  tool/lamella demo --out demo
  tool/lamella slides build --out painted --slides 40 --hospital alder --size 1024
  tool/lamella pilot painted/slides painted/slides.csv --outcome label --encoder built-in --out pilot </dev/null
  [[ -s demo/report.html && -s pilot/results/report.html ]] || fail "A report is missing."
)

openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
"$root/lamella" release --out release --key key.pem
openssl dgst -sha256 -verify release/lamella-site.tar.gz.pub.pem -signature release/SHA256SUMS.sig release/SHA256SUMS
(cd release && sha256sum --quiet -c SHA256SUMS)
require_own_libraries linux-x64 '\.dylib |/torch_cpu\.dll '
require_own_libraries win-x64 '\.(so|dylib)[. ]'
require_own_libraries osx-arm64 '\.so[. ]|/torch_cpu\.dll '
try_tool released "$PWD/release/packages"

"$root/lamella" pack --out packages
try_tool cloned "$PWD/packages"
