#!/usr/bin/env bash
# Trains every sample study, and prints the SHA-256 of each model: the bytes must not change when the code is rearranged.
#   eng/model-hashes.sh FOLDER | diff eng/model-hashes.txt -
# The six models of idc also depend on the processor, by their encoder: compare them with those of the earlier program (LAMELLA) on one machine.
# FOLDER takes what is built and trained. The data lie in LAMELLA_DATA. LAMELLA names another program than this tree's.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
out=$(mkdir -p -- "$1" && cd -- "$1" && pwd)
data=${LAMELLA_DATA:-$root/../shared/data}
lamella=(${LAMELLA:-$root/lamella})
cd -- "$root"

run() { "${lamella[@]}" "$@" >>"$out/log" 2>&1 || { tail -n 5 "$out/log" >&2; exit 1; }; }

simulate() {
  local study=$1 from=$2
  shift 2
  run simulate "samples/$study.yaml" --data "$from" --out "$out/$study" "$@"
  (cd "$out" && find "$study" -name '*.safetensors' -not -path '*/passport/*' | LC_ALL=C sort | xargs sha256sum)
}

simulate tcga-brca "$data/tabular/flamby/fed_tcga_brca" --seed 42
simulate camelyon16 "$data/tabular" --seed 42
simulate camelyon16-small "$data/tabular" --seed 42

run bags import --table "$data/mil/musk1.csv" --divide-by 100 --out "$out/musk-bags"
simulate musk1 "$out/musk-bags" --seed 0 1

run bags make --tiles "$data/idc" --index "$data/idc/index.csv" --encoder "$data/backbone/squeezenet1_1_features.onnx" --mpp 4 \
  --label-column label --positive-share 0.25 --carry id_block --out "$out/idc-bags"
simulate idc "$out/idc-bags" --seed 42

