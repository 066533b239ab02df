#!/usr/bin/env bash
# Drafts one small study of each kind, and runs it in a simulation and between processes. Packs what the reports are written from
# as studies.tar.gz beside this script. Move it into a folder named after the release, for RecordedReportTests.
#   test/Lamella.EndToEnd.Tests/Reports/record.sh EMPTY-FOLDER [PROGRAM]
set -euo pipefail
here=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")
program=$(readlink -f -- "${2:-$here/../../../lamella}")
cd -- "$1"

hospitals=(alder birch cedar elm)
address=127.0.0.1:17444
running=()
trap 'kill "${running[@]}"' EXIT

await() {
  local end=$((SECONDS + 120))
  until "$@" >awaited.log 2>&1; do
    ((SECONDS < end)) || { cat awaited.log >&2; exit 1; }
    sleep 0.2
  done
}

# KIND SIZES: age and grade predict the outcome.
write_table() {
  awk -v kind="$1" -v sizes="$2" -v names="${hospitals[*]}" '
    function uniform() { state = state * 16807 % 2147483647; return state / 2147483647 }
    function normal() { return sqrt(-2 * log(uniform())) * cos(6.2831853 * uniform()) }
    function outcome(risk) {
      if (kind ~ /survival/) return sprintf("%d,%d", 1 + 600 * exp(-risk / 2), uniform() < 0.7)
      if (kind == "number") return sprintf("%.1f", 30 + 6 * risk)
      if (kind == "classes") return substr("abc", 1 + (risk > -0.5) + (risk > 1.2), 1)
      return risk > 0.6 ? "yes" : "no"
    }
    BEGIN {
      state = 20240607
      split(names, name)
      print "patient,hospital,age,grade," (kind ~ /survival/ ? "days,death" : "outcome") (kind == "fixed-split" ? ",split" : "")
      for (h = 1; h <= split(sizes, size); h++)
        for (n = 1; n <= size[h]; n++) {
          age = normal()
          high = uniform() < 0.5
          printf "%s-%d%03d,%s,%d,%s,%s", kind, h, n, name[h], 60 + 10 * age, high ? "high" : "low", outcome(age + high + 1.3 * normal())
          print kind != "fixed-split" ? "" : n % 3 ? ",train" : ",test"
        }
    }' >"$1/table.csv"
}

# KIND OPTIONS...
draft() {
  (cd -- "$1" && "$program" study new --out "$1.yaml" "${@:2}")
  sed -i -E 's/^(title|question):.*/\1: A made-up study/' "$1/$1.yaml"
}

# KIND SIZES OPTIONS...
draft_table() {
  mkdir -- "$1"
  write_table "$1" "$2"
  draft "$1" --table table.csv --site hospital --predictors age grade "${@:3}"
}

# KIND HOSPITALS...
draft_slides() {
  local sites=("${@:2}")
  cp -r painted "$1"
  draft "$1" --table "${sites[@]/%//patients.csv}" --bags "${sites[@]/%//store}" --outcome response --predictors age ki67 node
}

simulate() { (cd -- "$1" && "$program" simulate "$1.yaml" --data . --out simulated >terminal.txt); }

deploy() {
  local map site dossier
  "$program" study propose "$1/$1.yaml" --at hub --purpose "a test" --by test
  for map in "$1/$1"/*.map.yaml; do
    site=sites/$(basename -- "$map" .map.yaml)
    "$program" site cohort add "$site" "$1" --map "$map" --data "$1"
    await "$program" site review "$site" "$1" --cohort "$1" --out "dossiers/$1/$site"
    dossier=$(head -n 1 awaited.log)
    "$program" site approve "$site" "$1" --cohort "$1" --by steward --role "data steward" --yes --dossier "$dossier"
  done
  "$program" study watch "$1" --at hub
  "$program" study fetch "$1" --at hub --out "$1/fetched"
  cp -- "$1/fetched/ledger.txt" .
}

start_federation() {
  local site words
  "$program" coordinator init hub --federation test --address "$address" --listen "$address"
  "$program" coordinator run hub >hub.log 2>&1 &
  running+=($!)
  await grep -q "listens on" hub.log
  for site in "${hospitals[@]}"; do
    "$program" coordinator invite hub "$site" | sed -n 1p >code
    read -ra words <<<"$("$program" site join "sites/$site" --code-file code | grep '^  ')"
    "$program" coordinator admit hub "$site" "${words[@]}"
    "$program" site policy "sites/$site" --agreement "A made-up agreement"
    "$program" site run "sites/$site" >"$site.log" 2>&1 &
    running+=($!)
    await grep -q "Connected to the coordinator" "$site.log"
  done
}

paint_slides() {
  local site table
  "$program" encoder contract builtin --tile-size 64 --max-tiles 8 --out contract.json
  for site in alder birch cedar; do
    table=$here/../../../samples/tutorial/$site.csv
    "$program" slides build --hospital "$site" --slides $(($(wc -l <"$table") - 1)) --size 384 --tile-size 128 --out "painted/$site"
    cp -- "$table" "painted/$site/patients.csv"
    "$program" slides extract "painted/$site/slides" --table "$table" --contract contract.json --out "painted/$site/store"
  done
}

paint_slides
draft_slides slides alder birch cedar
draft_table external "120 70 8 60" --outcome outcome --external elm
draft_table two-plus-two "130 110 50 40" --outcome outcome --external cedar elm
draft_table fixed-split "150 90 60" --outcome outcome
draft_table private "300 250 200" --outcome outcome
sed -i -E 's/^# *(privacy:)/\1/' private/private.yaml
draft_table survival "150 90 12 70" --time days --event death --external elm
draft_table classes "100 70 30" --outcome outcome
draft_table number "90 60 4" --outcome outcome
tables=(external two-plus-two fixed-split private survival classes number)
for kind in slides "${tables[@]}"; do simulate "$kind"; done

mkdir validation
write_table validation "60 45"
(cd validation && "$program" study evaluate ../external/simulated/passport --sites alder birch --out validation.yaml)
cp external/external/{alder,birch}.map.yaml validation/validation
simulate validation

start_federation
for kind in slides "${tables[@]}" validation; do deploy "$kind"; done

# The stores of slides have keys, so that study is packed only as a part of the ledger.
tar -c --exclude={fetched,figures,passport,runs,federation,'*.html','*.md',terminal.txt,results.json} \
  ledger.txt "${tables[@]}" validation | gzip -9n >"$here/studies.tar.gz"
