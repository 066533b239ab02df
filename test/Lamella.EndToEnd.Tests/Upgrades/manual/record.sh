#!/usr/bin/env bash
# Copies the commands of a release's manual into the text files beside this script: record.sh RELEASE
set -euo pipefail
here=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")
release=$1
cd -- "$here/../../../.."

for page in first-study federation; do
  git show "$release:docs/tutorials/$page.md" | awk '/^```/ { open = /^```sh/; next } open' >"$here/$page.txt"
done

# Each line has a page and a whole command, without its comment or redirection.
git ls-tree -r --name-only "$release" docs/guides/{researcher,pathologist,steward} docs/reference | while read -r page; do
  git show "$release:$page" | sed -z 's/ \\\n */ /g' | sed -nE "s/ +[#>].*//; s|^\./lamella |$(basename -- "$page" .md): &|p"
done >"$here/guides.txt"
