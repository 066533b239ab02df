#!/usr/bin/env bash
# run-commit.sh COMMIT ARGUMENT... runs the launcher of an earlier commit, which it unpacks into artifacts/released/COMMIT, once.
# If this machine lacks that commit's .NET SDK, it comes from conda-forge. Exit code 77 means that the commit or micromamba is absent.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
commit=$1
tree=$root/artifacts/released/$commit
shift

if [[ ! -d $tree ]]; then
  git -C "$root" cat-file -e "$commit^{commit}" 2>/dev/null || { echo "the commit $commit is absent" >&2; exit 77; }
  rm -rf -- "$tree.part"
  mkdir -p -- "$tree.part"
  git -C "$root" archive "$commit" | tar -x -C "$tree.part"
  mv -- "$tree.part" "$tree"
fi

if ! (cd -- "$tree" && dotnet --version >/dev/null 2>&1); then
  major=$(sed -nE 's/.*"sdk".*"version": "([0-9]+).*/\1/p' "$tree/global.json")
  "$root/eng/conda-tool.sh" "dotnet-$major" "dotnet=$major"
  export DOTNET_ROOT=$root/artifacts/tools/dotnet-$major/lib/dotnet
  PATH=$DOTNET_ROOT:$PATH
fi

# The current folder chooses the SDK that builds.
(cd -- "$tree" && ./lamella --version >/dev/null)
exec "$tree/lamella" "$@"
