#!/usr/bin/env bash
# Lets a release write a small folder of each kind, and packs them as RELEASE.tar.gz beside this script, where the tests find them.
#   test/Lamella.EndToEnd.Tests/Upgrades/record.sh RELEASE [PROGRAM]
# PROGRAM is the lamella of that release; default: this tree's. Needs bubblewrap, curl, git, jq, openssl and xxd.
# It also records the commands of the release's manual.
set -euo pipefail
here=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")
release=$1
program=$(readlink -f -- "${2:-$here/../../../lamella}")

# Folders contain their own paths, so the release sees the work folder as /srv.
if [[ ${3:-} != inside ]]; then
  "$program" --version
  "$here/manual/record.sh" "$release"
  work=$(mktemp -d)
  trap 'rm -rf -- "$work"' EXIT
  bwrap --dev-bind / / --bind "$work" /srv --chdir /srv "$here/record.sh" "$release" "$program" inside
  exit
fi

# shellcheck source-path=SCRIPTDIR
source "$here/record-consoles.sh"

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

# Every key follows from its name, as in ReleasedFederation.cs, so the archive needs none that is secret.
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

# Puts the mask key of a study's first attempt where the site would store a random one. The file names its own inode and time of birth.
write_mask_key() {
  local inode seconds nanoseconds identity
  write_key "masks of $1" "$2"
  IFS=. read -r inode seconds nanoseconds < <(stat -c %i.%.9W -- "$2")
  identity=$(printf '%08x%016x%016x' "$((10#$nanoseconds))" "$seconds" "$inode" | grep -o .. | tac | tr -d '\n')
  mask_keys[$1]=$(base64 <"$2")
  printf '{"identity":"%s","record":{"attempt":1,"secret":"%s"}}' "$identity" "${mask_keys[$1]}" >"$2"
}

write_table() {
  awk -v site="$1" 'BEGIN {
    print "patient,scanned,part,label,a,b"
    for (n = 1; n <= 60; n++)
      printf "alder-%03d,%d,%s,%d,%.3f,%.3f\n", n, n <= 6, n % 3 ? "train" : "test", n % 2, n % 2 + sin(7 * n + site), cos(3 * n + site)
  }' >"${sites[$1]}.csv"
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
    write_table "$i"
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
  [[ -n ${keeps_policy-} ]] || cp -- "$here/inputs/policy.yaml" "$1"
}

approve() {
  local consent=()
  await "$program" site check "$1" "$2" --cohort all
  if offers --dossier site approve; then
    consent=(--yes --dossier "$("$program" site review "$1" "$2" --cohort all --out "dossier-$1-$2" | sed -n 1p)")
  fi
  "$program" site approve "$1" "$2" --cohort all --by "steward of $1" --role "data steward" "${consent[@]}"
}

# Starts a coordinator and its sites in the present folder, until the shell exits.
start_federation() {
  running=()
  trap 'kill -KILL "${running[@]}"; wait 2>/dev/null' EXIT
  "$program" coordinator init hub --federation test --address "$address" --listen "$address"
  write_signing_key coordinator hub/ledger.key.pem
  start coordinator hub
  await grep -q "listens on" hub.log
  for site in "${sites[@]}"; do
    join_site "$site"
    start site "$site"
  done
  for site in "${sites[@]}"; do
    await grep -q "Connected to the coordinator" "$site.log"
    "$program" site cohort add "$site" all --map "$PWD/$site.map.yaml"
  done
}

# Proposes a study, and sets the variable study to its hash: NAME ARGUMENTS...
propose() {
  "$program" study propose "${@:2}" --at hub --purpose "a test" --by test
  study=$("$program" study status "$1" --at hub --json | grep -oE '[0-9a-f]{64}' | sed -n 1p)
  offers --draws-of simulate || return 0
  for site in "${sites[@]}"; do write_key "draws of $site" "$site/studies/$study.secret"; done
}

# Packs the folders as they are now, and then fetches the results that the release makes of them.
pack_and_finish() {
  kill -STOP "${running[@]}"
  # A worker may still write its round; tar then exits with 1.
  await tar -cf folders.tar --exclude='*.pem' --exclude='*.sock' --exclude='*.pid' --exclude='*-shm' hub "${sites[@]}"
  kill -CONT "${running[@]}"
  "$program" study watch "$1" --at hub
  "$program" study fetch "$1" --at hub --out fetched
}

count_updates() { grep -c '"kind":"update"' north/egress.log || true; }

has_sent() { (($(count_updates) >= $1)); }

# The archive gets the folders as they are in round 5.
write_federation() (
  start_federation
  propose tables tables.yaml
  for site in "${sites[@]}"; do approve "$site" tables; done
  await compgen -G 'north/jobs/*/out/state/*/round-[5-9]-*'
  pack_and_finish tables
)

# Three hospitals have spent some of their privacy budget on a study that was cancelled, and are in the middle of a masked one.
write_masked_federation() (
  local -A mask_keys
  sites=(north south west)
  mkdir masked
  cd masked
  cp -- "$here/inputs/masked.yaml" .
  for i in "${!sites[@]}"; do
    write_table "$i"
    sed -e "s/SITE/${sites[i]}/" -e '/store/d' "$here/inputs/map.yaml" >"${sites[i]}.map.yaml"
  done
  start_federation
  write_accounts coordinator hub researcher
  write_accounts site north steward

  propose private masked.yaml --set study=private 'privacy={epsilon: 5}'
  for site in "${sites[@]}"; do approve "$site" private; done
  await has_sent 2
  kill -STOP "${running[-1]}"
  "$program" study cancel private --at hub --reason "enough" --by test
  kill -CONT "${running[-1]}"

  propose masked masked.yaml
  for site in "${sites[@]}"; do
    # The site must have heard of the cancellation, on which it deletes mask keys.
    await "$program" site check "$site" masked --cohort all
    write_mask_key "$site" "$site/studies/$study.masks"
  done
  sent=$(count_updates)
  for site in "${sites[@]}"; do approve "$site" masked; done
  await has_sent $((sent + 3))
  pack_and_finish masked

  mkdir -p packed/masked
  tar -xf folders.tar -C packed/masked
  for site in "${sites[@]}"; do
    jq -e --arg key "${mask_keys[$site]}" '.record.secret == $key' "packed/masked/$site/studies/$study.masks"
    "$program" site policy "$site" | grep -oP 'has spent is \K[0-9.]+' >"packed/masked/$site.spent"
  done
  cp --parents -t packed/masked fetched/models/* fetched/protocol.yaml masked.yaml ./*.csv ./*.map.yaml
  tar -rf ../folders.tar -C packed masked
)

# Drafts a study with all defaults, and proposes it: NAME
propose_draft() {
  "$program" study new --table {north,south,west}.csv --outcome label --out "$1.yaml"
  sed -i 's/^title:.*/title: A default draft/; s/^question:.*/question: Do two numbers predict the label?/' "$1.yaml"
  propose "$1" "$1.yaml"
}

# Three hospitals with the starting policy have finished one drafted study with its tally, and are in the middle of another.
write_drafted_federation() (
  local -A mask_keys
  sites=(north south west)
  keeps_policy=yes
  mkdir drafted
  cd drafted
  for i in "${!sites[@]}"; do
    write_table "$i"
    sed -i -E 's/,[^,]*,[^,]*//; s/^alder/'"${sites[i]}/" "${sites[i]}.csv"
    echo "tables: [{file: ${sites[i]}.csv, patient: patient}]" >"${sites[i]}.map.yaml"
  done
  start_federation

  propose_draft finished
  for site in "${sites[@]}"; do approve "$site" finished; done
  "$program" study watch finished --at hub
  "$program" study fetch finished --at hub --out reported
  "$program" simulate finished.yaml --data . --out simulated
  "$program" simulate finished.yaml --data . --out private --set privacy.epsilon=5

  propose_draft midway
  for site in "${sites[@]}"; do
    await "$program" site check "$site" midway --cohort all
    write_mask_key "$site" "$site/studies/$study.masks"
  done
  sent=$(count_updates)
  for site in "${sites[@]}"; do approve "$site" midway; done
  await has_sent $((sent + 3))
  pack_and_finish midway

  mkdir -p packed/drafted
  tar -xf folders.tar -C packed/drafted
  cp -r --parents -t packed/drafted fetched/{models,protocol.yaml,totals.csv} reported simulated private finished ./*.csv ./*.yaml \
    dossier-north-*
  tar -rf ../folders.tar -C packed drafted
)

# A finished pilot, whose table has a column that the study does not use, and a code of one excluded patient.
write_pilot() (
  mkdir piloted
  cd piloted
  "$program" slides build --out ../pilot-slides --slides 24 --size 256 --tile-size 128
  mv ../pilot-slides/slides .
  awk 'BEGIN {
    print "patient,consent,age,history,cause_of_death,response"
    for (n = 1; n <= 24; n++)
      printf "alder-%03d,%s,%d,%s,%s,%s\n", n, n == 5 ? "no" : "yes", 40 + 7 * n % 19, n == 5 ? "porphyria" : n % 3 ? "asthma" : "gout",
        n % 5 ? "tumour" : "accident", n % 2 ? "yes" : "no"
  }' >patients.csv
  write_key pilot pilot/store/private/pseudonym.key
  cp ../contract.json pilot/store
  echo '{}' >pilot/lamella-pilot.json
  "$program" pilot slides patients.csv --outcome response --include consent=yes --yes
  tar -rf ../folders.tar -C .. --exclude={heatmaps,tissue,figures,slides.html,'*.jpg','*.png'} piloted
)

write_data
write_store
"$program" simulate tiles.yaml --data . --out simulated
write_federation
if offers console site; then write_masked_federation; fi
if offers rehearse study; then write_drafted_federation; fi
if offers pilot; then write_pilot; fi
tar -rf folders.tar slides store tiles simulated fetched contract.json ./*.csv ./*.yaml
gzip -9n <folders.tar >"$here/$release.tar.gz"
