#!/usr/bin/env bash
# Checks the GitHub workflow with actionlint. It exits with 77 without micromamba.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
"$root/eng/conda-tool.sh" actionlint actionlint
"$root/artifacts/tools/actionlint/bin/actionlint" "$root"/.github/workflows/*.yml
