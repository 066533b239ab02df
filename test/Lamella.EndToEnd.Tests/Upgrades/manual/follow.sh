#!/usr/bin/env bash
# Types those commands of guides.txt that need only one computer, on small made-up data: follow.sh EMPTY-FOLDER PROGRAM...
# The files have the names that the guides use, also where a name such as SLIDES is a placeholder.
set -euo pipefail
here=$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")
cd -- "$1"
program=("${@:2}")

lamella() { "${program[@]}" "$@" </dev/null; }

# PAGE [BEGINNING]: types a page's commands, or those with a certain beginning.
follow() {
  local commands command
  commands=$(grep "^$1: ./lamella ${2-}" "$here/guides.txt")
  while IFS= read -r command; do
    echo "$command"
    eval "${command#*: ./}" >said 2>&1 || { cat said >&2; exit 1; }
    # The author of a draft writes its title and its question.
    if [[ $command == *'study new'* ]]; then sed -i -E 's/^(title|question):.*/\1: A made-up study/' "${command##*--out }"; fi
  done <<<"$commands"
}

# FIRST LAST
write_table() {
  awk -v first="$1" -v last="$2" 'BEGIN {
    print "patient,hospital,age,response"
    for (n = first; n <= last; n++)
      printf "alder-%03d,%s,%d,%s\n", n, n <= 24 ? "alder" : "birch", 40 + 7 * n % 19, n % 2 ? "yes" : "no"
  }'
}

write_dates() {
  awk 'BEGIN {
    print "patient,age,surgery,death,last_contact,status"
    for (n = 1; n <= 60; n++) {
      day = sprintf("%d-%02d-15", 2016 + n % 7, 1 + n % 12)
      printf "P%d,%d,2015-03-20,%s,%s,%s\n", n, 40 + 7 * n % 19, n % 2 ? day : "", day, n % 2 ? "dead" : "alive"
    }
  }'
}

write_data() {
  lamella slides build --slides 72 --size 384 --tile-size 128 --out data
  lamella encoder contract builtin --tile-size 64 --max-tiles 12 --tissue saturation --out small.json
  write_table 1 72 >everybody.csv
  lamella slides extract data/slides --table everybody.csv --contract small.json --out data/store
  write_table 1 48 >data/patients.csv
  write_table 49 72 >data/elm.csv
  printf '%s\n' 'tables: [{file: elm.csv, patient: patient}]' 'slides: {file: store/slides.csv, slide: slide, patient: patient}' \
    'bags: store/bags' >MAP
  ln -s data DATA

  # A pilot takes the default contract, whose tiles need larger slides.
  lamella slides build --slides 24 --size 640 --out larger
  mv larger/slides SLIDES
  write_table 1 24 >TABLE
  mkdir new-slides
  cp SLIDES/alder-00[12].tif new-slides
  write_table 1 2 >new.csv
}

write_data >/dev/null
follow own-data
follow use-a-model predict
follow heatmaps
follow review-tiles 'review-tiles make results'

rm -r predictions cases
cp -r results/passport PASSPORT
follow evaluate '.*PASSPORT'
follow evaluate study
cp MAP validation/elm.map.yaml
follow evaluate simulate

mkdir survival
cd survival
write_dates >patients.csv
follow columns
