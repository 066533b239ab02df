#!/usr/bin/env bash
# Packs the .NET tool, installs it into a folder, and extracts slides with a worker that the installed tool starts. Argument: an empty folder.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/../.." && pwd)
cd -- "$1"
"$root/lamella" pack --out packages
"${DOTNET_HOST_PATH:-dotnet}" tool install --tool-path tool Lamella --source "$PWD/packages"
[[ $(tool/lamella site join --help) == *$'\n  lamella site join '* ]] || { echo "The tool's help names another command." >&2; exit 1; }
tool/lamella slides build --out painted --slides 2 --hospital alder --size 1024
tool/lamella slides extract painted --table painted/slides.csv --out store
compgen -G 'store/bags/*'
