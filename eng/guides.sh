#!/usr/bin/env bash
# Types every command of the two tutorials, and the demo, as their readers do, and fails where one fails: eng/guides.sh [FOLDER]
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
folder=${1:-$(mktemp -d)}
trap 'jobs -p | xargs -r kill 2>/dev/null || true' EXIT
said=$folder/said words= dossier=

# Every command of a page's blocks, one a line.
commands_of() { awk '/^```/ { open = /^```sh/; next } open' "$root/docs/tutorials/$1.md"; }

# Starts a command that ends in ">LOG 2>&1 &", and waits until it has written to its log or has ended.
start_in_background() {
  local log=${1#*>}
  log=${log%% *}
  eval "$1"
  while [[ ! -s $log ]] && kill -0 "$!" 2>/dev/null; do sleep 0.5; done
}

type_command() {
  local command=$1 until=$((SECONDS + 30)) answer=
  # What a person reads in one place and types in another.
  case $command in
    *'coordinator admit '*) answer=$words ;;
    *'site approve '*) command+=" --yes --dossier $dossier" ;;
  esac
  echo "\$ $command"
  if [[ $command == *'&' ]]; then start_in_background "$command"; return; fi
  # A program that has just been started needs a moment.
  until eval "$command" <<<"$answer" >"$said" 2>&1; do
    ((SECONDS < until)) || { cat "$said" >&2; exit 1; }
    sleep 0.5
  done
  tail -n 3 "$said" | cut -c1-200
  case $command in
    *'site join '*) words=$(grep -m1 '^  ' "$said") ;;
    *'site review '*) dossier=$(head -n 1 "$said") ;;
  esac
}

follow() {
  local page=$1 start=$SECONDS command
  echo "== $page"
  while IFS= read -r command <&3; do
    type_command "$command"
  done 3< <(commands_of "$page")
  jobs -rp | xargs -r kill; wait
  echo "== $page: $((SECONDS - start)) s"
}

mkdir -p "$folder"
ln -sfn "$root/lamella" "$root/samples" "$folder/"
cd "$folder"
"$root/eng/check-demo.sh"
follow first-study
follow federation
