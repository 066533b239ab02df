#!/usr/bin/env bash
# Lets a release write a small folder of each kind, and packs them as RELEASE.tar.gz beside this script, where the tests find them.
#   test/Lamella.EndToEnd.Tests/Upgrades/record.sh RELEASE [PROGRAM]
# PROGRAM is the lamella of that release; default: this tree's. Needs bubblewrap, curl, jq, openssl and xxd.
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

# shellcheck source-path=SCRIPTDIR
source "$here/record-consoles.sh"
# shellcheck source-path=SCRIPTDIR
source "$here/record-encoder.sh"

export HF_HUB_OFFLINE=1
sites=(north south west)
external=()
agreement=
address=127.0.0.1:17443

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
  local inode seconds nanoseconds identity secret
  write_key "masks of $1" "$2"
  IFS=. read -r inode seconds nanoseconds < <(stat -c %i.%.9W -- "$2")
  identity=$(printf '%08x%016x%016x' "$((10#$nanoseconds))" "$seconds" "$inode" | grep -o .. | tac | tr -d '\n')
  secret=$(base64 <"$2")
  printf '{"identity":"%s","record":{"attempt":1,"secret":"%s"}}' "$identity" "$secret" >"$2"
}

write_table() {
  awk -v site="$1" -v name="${sites[$1]}" 'BEGIN {
    print "patient,label,a,b"
    for (n = 1; n <= 60; n++)
      printf "%s-%03d,%d,%.3f,%.3f\n", name, n, n % 2, n % 2 + sin(7 * n + site), cos(3 * n + site)
  }' >"${sites[$1]}.csv"
  echo "tables: [{file: ${sites[$1]}.csv, patient: patient}]" >"${sites[$1]}.map.yaml"
}

write_store() {
  "$program" slides build --out painted --slides 6 --size 256 --tile-size 128
  mv painted/slides slides
  mv painted/slides.csv owners.csv
  cp -- "$here/overrides.csv" .
  "$program" encoder contract builtin --tile-size 32 --max-tiles 6 --out contract.json
  mkdir store
  cp contract.json store
  write_key store store/private/pseudonym.key
  "$program" slides extract /srv/slides --out store --contract contract.json --table owners.csv --overrides overrides.csv
}

start() {
  "$program" "$1" run "$2" >"$2.log" &
  running+=($!)
}

join_site() {
  write_signing_key "$1" "$1/identity/key.pem"
  "$program" coordinator invite hub "$1" | sed -n 1p >code
  read -ra words <<<"$("$program" site join "$1" --code-file code | grep '^  ')"
  "$program" coordinator admit hub "$1" "${words[@]}"
}

approve() {
  local dossier
  await "$program" site check "$1" "$2" --cohort all
  dossier=$("$program" site review "$1" "$2" --cohort all --out "dossier-$1-$2" | sed -n 1p)
  "$program" site approve "$1" "$2" --cohort all --by "steward of $1" --role "data steward" --yes --dossier "$dossier"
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
    [[ -z $agreement ]] || "$program" site policy "$site" --agreement "$agreement"
    start site "$site"
  done
  for site in "${sites[@]}"; do
    await grep -q "Connected to the coordinator" "$site.log"
    "$program" site cohort add "$site" all --map "$PWD/$site.map.yaml"
  done
}

# Drafts a study, proposes it, and sets the variable study to its hash: NAME OPTIONS...
propose() {
  "$program" study new --table "${sites[@]/%/.csv}" --outcome label --out "$1.yaml" ${external[0]:+--external "${external[@]}"}
  sed -i 's/^title:.*/title: A default draft/; s/^question:.*/question: Do two numbers predict the label?/' "$1.yaml"
  "$program" study propose "$1.yaml" --at hub --purpose "a test" --by test "${@:2}"
  study=$("$program" study status "$1" --at hub --json | grep -oE '[0-9a-f]{64}' | sed -n 1p)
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

# The hospitals have finished one drafted study, and are in the middle of another: FOLDER OPTIONS...
write_federation() (
  sites+=("${external[@]}")
  mkdir "$1"
  cd "$1"
  for i in "${!sites[@]}"; do write_table "$i"; done
  start_federation
  write_accounts coordinator hub researcher
  write_accounts site north steward

  propose finished "${@:2}"
  for site in "${sites[@]}"; do approve "$site" finished; done
  "$program" study watch finished --at hub
  "$program" study fetch finished --at hub --out reported
  "$program" simulate finished.yaml --data . --out simulated "${@:2}"

  propose midway "${@:2}"
  for site in "${sites[@]}"; do
    # The site must have heard that the first study has ended, on which it deletes mask keys.
    await "$program" site check "$site" midway --cohort all
    write_mask_key "$site" "$site/studies/$study.masks"
  done
  sent=$(count_updates)
  for site in "${sites[@]}"; do approve "$site" midway; done
  await has_sent $((sent + 3))
  pack_and_finish midway

  mkdir -p "packed/$1"
  tar -xf folders.tar -C "packed/$1"
  for site in "${sites[@]}"; do
    "$program" site policy "$site" | grep -oP 'has spent is \K[0-9.]+' >"packed/$1/$site.spent"
  done
  cp -r --parents -t "packed/$1" fetched/{models,protocol.yaml,totals.csv} reported simulated finished ./*.csv ./*.yaml
  tar -rf ../folders.tar -C packed "$1"
)

# Gives a new pilot its key and the small contract: FOLDER
prepare_pilot() {
  write_key pilot "$1/store/private/pseudonym.key"
  cp /srv/contract.json "$1/store"
  echo '{}' >"$1/lamella-pilot.json"
}

# A finished pilot with a further cohort, its adjustment and its predictions, and with a tissue review.
write_pilot() (
  mkdir -p piloted/{slides,other}
  cd piloted
  "$program" slides build --out ../pilot-slides --slides 48 --size 256 --tile-size 128
  mv ../pilot-slides/slides/alder-0{01..24}.tif slides
  mv ../pilot-slides/slides/* other
  awk 'BEGIN {
    print "patient,consent,age,history,cause_of_death,response"
    for (n = 1; n <= 48; n++)
      printf "alder-%03d,%s,%d,%s,%s,%s\n", n, n == 5 ? "no" : "yes", 40 + 7 * n % 19, n == 5 ? "porphyria" : n % 3 ? "asthma" : "gout",
        n % 5 ? "tumour" : "accident", n % 2 ? "yes" : "no"
  }' >../all.txt
  head -n 25 ../all.txt >patients.csv
  sed 2,25d ../all.txt >other.csv
  prepare_pilot pilot
  "$program" pilot slides patients.csv --outcome response --include consent=yes --yes
  "$program" validate pilot --slides other --table other.csv --adjust --yes

  reading=$(grep -oP '"reading":"\K[0-9a-f]+' pilot/tissue/readers/tiles.js)
  jq --arg reading "$reading" '{reading: $reading, reader: "Ada Alder", answers: [.tiles[].patient % 3]}' pilot/tissue/key.json \
    >../answers.json
  "$program" review-tiles import pilot/tissue ../answers.json

  "$program" predict pilot/cohorts/other --slides other --table other.csv --out ../predicted
  cp ../predicted/predictions.csv predicted.csv
)

# A finished pilot of two hospitals, with a rival and a model to give away. Its slides are links, which take no room in the archive.
write_pooled_pilot() (
  mkdir -p pooled/slides
  cd pooled
  ln ../piloted/{slides,other}/* slides
  awk 'BEGIN {
    print "patient,hospital,age,score,response"
    for (n = 1; n <= 48; n++)
      printf "alder-%03d,%s,%d,%.2f,%s\n", n, n <= 24 ? "north" : "south", 40 + 7 * n % 19, n % 2 + sin(5 * n), n % 2 ? "yes" : "no"
  }' >patients.csv
  prepare_pilot pilot
  "$program" pilot slides patients.csv --outcome response --site hospital --predictors age --rival score --yes
  "$program" passport give pilot
  "$program" predict pilot/give-away --slides slides --table patients.csv --out ../given
  cp ../given/predictions.csv predicted.csv
)

write_store
write_encoded_stores
write_pilot
write_pooled_pilot
tar -rf folders.tar --exclude={heatmaps,figures,earlier,slides.html,'*.jpg','*.png'} piloted pooled
write_federation private --set privacy.epsilon=3
external=(east coast)
agreement="A made-up agreement"
write_federation drafted
tar -rf folders.tar slides store contract.json ./*.csv encoded
gzip -9n <folders.tar >"$here/$release.tar.gz"
