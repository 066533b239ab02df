#!/usr/bin/env bash
# Lets a release write a small folder of each kind, and packs them as RELEASE.tar.gz beside this script, where the tests find them.
#   test/Lamella.EndToEnd.Tests/Upgrades/record.sh RELEASE [PROGRAM]
# PROGRAM is the lamella of that release; default: this tree's. Needs bubblewrap, openssl and xxd.
set -euo pipefail
here=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")
release=$1
program=$(readlink -f -- "${2:-$here/../../../lamella}")

# Folders contain their own paths, so the release sees the work folder as /srv.
if [[ ${3:-} != inside ]]; then
  "$program" --version
  work=$(mktemp -d)
  trap 'rm -rf -- "$work"' EXIT
  bwrap --dev-bind / / --bind "$work" /srv --chdir /srv "$here/record.sh" "$release" "$program" inside
  exit
fi

sites=(north south)
address=127.0.0.1:17443

offers() { [[ $("$program" "${@:2}" --help) == *"$1"* ]]; }

await() {
  local end=$((SECONDS + 300))
  until "$@" >awaited.log 2>&1; do
    ((SECONDS < end)) || { echo "Still failing after five minutes: $*" | cat - awaited.log >&2; exit 1; }
    sleep 0.05
  done
}

# Every key follows from its name, as in ReleaseFolders.cs, so the archive needs none that is secret.
write_key() {
  mkdir -p -- "$(dirname -- "$2")"
  printf 'lamella test key %s' "$1" | openssl dgst -sha256 -binary >"$2"
}

write_signing_key() {
  write_key "$1" "$2"
  local number
  number=$(xxd -p -c 32 "$2")
  xxd -r -p <<<"30310201010420${number}a00a06082a8648ce3d030107" | openssl pkey -inform DER -out "$2"
  chmod 600 "$2"
}

write_data() {
  "$program" slides build --out painted --slides 6 --size 256 --tile-size 128
  mv painted/slides slides
  mv painted/slides.csv owners.csv
  cp -- "$here"/inputs/{overrides.csv,tables.yaml,tiles.yaml} .
  mkdir tiles
  for i in "${!sites[@]}"; do
    sed "s/SITE/${sites[i]}/" "$here/inputs/map.yaml" >"${sites[i]}.map.yaml"
    cat "${sites[i]}.map.yaml" - <<<'where: {scanned: ["1"]}' >"tiles/${sites[i]}.map.yaml"
    awk -v site="$i" 'BEGIN {
      print "patient,scanned,part,label,a,b"
      for (n = 1; n <= 60; n++)
        printf "alder-%03d,%d,%s,%d,%.3f,%.3f\n", n, n <= 6, n % 3 ? "train" : "test", n % 2, n % 2 + sin(7 * n + site), cos(3 * n + site)
    }' >"${sites[i]}.csv"
  done
}

write_store() {
  "$program" encoder contract builtin --tile-size 32 --max-tiles 6 --out contract.json
  mkdir store
  cp contract.json store
  write_key store store/private/pseudonym.key
  "$program" slides extract /srv/slides --out store --contract contract.json --table owners.csv --overrides overrides.csv
  "$program" slides cohort store --name all
}

start() {
  "$program" "$1" run "$2" >"$2.log" &
  running+=($!)
}

join_site() {
  write_signing_key "$1" "$1/identity/key.pem"
  "$program" coordinator invite hub "$1" | sed -n 1p >code
  if offers admit coordinator; then
    read -ra words <<<"$("$program" site join "$1" --code-file code | grep '^  ')"
    "$program" coordinator admit hub "$1" "${words[@]}"
  else
    "$program" site join "$1" --code "$(<code)"
  fi
  cp -- "$here/inputs/policy.yaml" "$1"
}

approve() {
  local consent=()
  "$program" site cohort add "$1" all --map "/srv/$1.map.yaml"
  await "$program" site check "$1" tables --cohort all
  if offers --dossier site approve; then
    consent=(--yes --dossier "$("$program" site review "$1" tables --cohort all --out "dossier-$1" | sed -n 1p)")
  fi
  "$program" site approve "$1" tables --cohort all --by "steward of $1" --role "data steward" "${consent[@]}"
}

# The archive gets the folders as they are in round 5, and the results that the release makes of them.
write_federation() {
  running=()
  trap 'kill -KILL "${running[@]}"' EXIT
  "$program" coordinator init hub --federation test --address "$address" --listen "$address"
  write_signing_key coordinator hub/ledger.key.pem
  start coordinator hub
  await grep -q "listens on" hub.log
  for site in "${sites[@]}"; do join_site "$site"; done
  "$program" study propose tables.yaml --at hub --purpose "a test" --by test
  study=$("$program" study status tables --at hub --json | grep -oE '[0-9a-f]{64}' | sed -n 1p)
  for site in "${sites[@]}"; do
    if offers --draws-of simulate; then write_key "draws of $site" "$site/studies/$study.secret"; fi
    start site "$site"
  done
  for site in "${sites[@]}"; do approve "$site"; done
  await compgen -G 'north/jobs/*/out/state/*/round-[5-9]-*'
  kill -STOP "${running[@]}"
  # A worker may still write its round; tar then exits with 1.
  await tar -cf folders.tar --exclude='*.pem' --exclude='*.sock' --exclude='*.pid' --exclude='*-shm' hub "${sites[@]}"
  kill -CONT "${running[@]}"
  "$program" study watch tables --at hub
  "$program" study fetch tables --at hub --out fetched
}

write_data
write_store
"$program" simulate tiles.yaml --data . --out simulated
write_federation
tar -rf folders.tar slides store tiles simulated fetched contract.json ./*.csv ./*.yaml
gzip -9n <folders.tar >"$here/$release.tar.gz"
