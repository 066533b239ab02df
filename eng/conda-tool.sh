#!/usr/bin/env bash
# conda-tool.sh NAME PACKAGE... installs packages of conda-forge into artifacts/tools/NAME, once. It exits with 77 without micromamba.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
folder=$root/artifacts/tools/$1
shift
[[ ! -f $folder/installed || $(<"$folder/installed") != "$*" ]] || exit 0
command -v micromamba >/dev/null || { echo "it takes micromamba, to install $*" >&2; exit 77; }
echo "Installing into $folder: $*" >&2
micromamba create -q -y -p "$folder" --override-channels -c conda-forge "$@" >&2
echo "$*" >"$folder/installed"
