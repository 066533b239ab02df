#!/usr/bin/env bash
# Checks every script that is not in unchecked.txt: shell by ShellCheck, JavaScript by ESLint, Python by Ruff, and their types outside
# test/ by tsc and Pyright. Pyright knows the types of PyTorch only where bench/python/run.sh has installed it.
set -euo pipefail
here=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")" && pwd)
cd -- "$here/../.."
command -v shellcheck >/dev/null || { echo "it takes Debian's package shellcheck"; exit 77; }

scripts() {
  find .ci bench eng samples src test -name node_modules -prune -o -type f -regextype posix-extended -regex ".*\.($1)" -print |
    grep -vxFf "$here/unchecked.txt"
}

mapfile -t shell < <(scripts sh)
shellcheck -- "${shell[@]}"

# The tools and their settings are installed outside the source folders, where a new file would start a build.
tools=artifacts/lint
if ! cmp -s "$here/package-lock.json" "$tools/installed.json"; then
  mkdir -p "$tools"
  cp -- "$here"/package*.json "$tools"
  npm ci --prefix "$tools" --ignore-scripts --no-audit --no-fund --loglevel=error
  cp -- "$here/package-lock.json" "$tools/installed.json"
fi
cp -- "$here"/*.mjs "$here/pyrightconfig.json" "$tools"

mapfile -t javascript < <(scripts 'js|mjs|cjs')
"$tools/node_modules/.bin/eslint" --config "$tools/eslint.config.mjs" --max-warnings 0 -- "${javascript[@]}"

mapfile -t source < <(printf '%s\n' "${javascript[@]}" | grep -v '^test/' | sed "s#^eng/lint/#$tools/#")
"$tools/node_modules/.bin/tsc" --allowJs --checkJs --noEmit --strict --skipLibCheck --target es2025 --module nodenext \
  --moduleDetection legacy --typeRoots "$tools/node_modules/@types" --types node "${source[@]}"

mapfile -t python < <(scripts py)
node "$tools/ruff.mjs" "${python[@]}"

mapfile -t source < <(printf '%s\n' "${python[@]}" | grep -v '^test/')
"$tools/node_modules/.bin/pyright" --project "$tools" --pythonpath "$PWD/artifacts/tools/pytorch/bin/python" --warnings "${source[@]}"
