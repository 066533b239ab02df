#!/usr/bin/env bash
# Trains the sample studies with this tree's program and with the last release, and fails unless every model has the same bytes.
#   eng/model-hashes.sh FOLDER [COMMIT]
# With COMMIT, it compares with that commit instead.
# Both train on this machine, because the bytes depend on the processor. Exit code 77 means that the data or the release's commit is absent.
# FOLDER takes what is built and trained. The data lie in LAMELLA_DATA. LAMELLA names another program than this tree's.
# LAMELLA_RELEASE names a built program of the release; otherwise the release is built once, under artifacts/.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/.." && pwd)
top=$(mkdir -p -- "$1" && cd -- "$1" && pwd)
data=${LAMELLA_DATA:-$root/../shared/data}
commit=${2:-a071fa70}
cd -- "$root"

for part in tabular/flamby/fed_tcga_brca mil/musk1.csv idc backbone/squeezenet1_1_features.onnx; do
  [[ -e $data/$part ]] || { echo "real data is absent: $part"; exit 77; }
done

release=("$root/eng/run-commit.sh" "$commit")
# shellcheck disable=SC2206 # It may be a command of several words.
[[ -z ${LAMELLA_RELEASE-} ]] || release=($LAMELLA_RELEASE)
"${release[@]}" --version >/dev/null

run() { "${lamella[@]}" "$@" >>"$out/log" 2>&1 || { tail -n 5 "$out/log" >&2; exit 1; }; }

simulate() {
  local name=$1 study=$2 from=$3
  shift 3
  [[ $study == /* ]] || study=samples/$study
  run simulate "$study.yaml" --data "$from" --out "$out/$name" "$@"
  (cd "$out" && find "$name" -name '*.safetensors' -not -path '*/passport/*' | LC_ALL=C sort | xargs -r sha256sum) | grep . ||
    { echo "No model was written to $out/$name." >&2; exit 1; }
}

# Secret weights and noise follow from each site's secret for the protocol, so both programs get the same secrets.
simulate_protected() {
  local name=$1 study=$2 hash map site
  set -- --set 'baselines={local: false, ensemble: false, pooled: false}' secureAggregation.commonCode=30 "${@:3}"
  run study check "samples/$study.yaml" "$@"
  hash=$(awk '$1 == "sha256" { hash = $2 } END { print hash }' "$out/log")
  for map in samples/tcga-brca/*.map.yaml; do
    site=$(basename -- "$map" .map.yaml)
    mkdir -p -- "$out/draws/$site/studies"
    printf '%-32s' "secret of $site" >"$out/draws/$site/studies/$hash.secret"
  done
  simulate "$name" "$study" "$data/tabular/flamby/fed_tcga_brca" --seed 42 --draws-of "$out/draws" "$@"
}

train() {
  out=$top/$1
  lamella=("${@:2}")
  # A finished simulation is not trained again, so earlier results would hide a change.
  rm -rf -- "$out"
  mkdir -- "$out"

  # Both programs run the release's draft.
  local draft=$top/release/draft words=(--set title=Response question=Who?)
  [[ -f $draft.yaml ]] || run study new --table samples/tutorial/{alder,birch,cedar}.csv --outcome response --out "$draft.yaml"
  simulate drafted "$draft" samples/tutorial "${words[@]}"
  simulate guarantee "$draft" samples/tutorial "${words[@]}" privacy.epsilon=5

  simulate tcga-brca tcga-brca "$data/tabular/flamby/fed_tcga_brca" --seed 42
  simulate camelyon16 camelyon16 "$data/tabular" --seed 42
  simulate camelyon16-small camelyon16-small "$data/tabular" --seed 42

  simulate_protected masked tcga-brca-regression secureAggregation.perturbation=off training.rounds=6 \
    'strategies=[{kind: lbfgs, ridge: 10}, {kind: fedavg}]'
  simulate_protected perturbed tcga-brca-regression

  run bags import --table "$data/mil/musk1.csv" --divide-by 100 --out "$out/musk-bags"
  simulate musk1 musk1 "$out/musk-bags" --set training.rounds=2

  run bags make --tiles "$data/idc" --index "$data/idc/index.csv" --encoder "$data/backbone/squeezenet1_1_features.onnx" --mpp 4 \
    --label-column label --positive-share 0.25 --carry id_block --out "$out/idc-bags"
  simulate idc idc "$out/idc-bags" --seed 42 --set training.rounds=2
}

train release "${release[@]}" >"$top/release.txt"
train current ${LAMELLA:-"$root/lamella"} >"$top/current.txt"
diff -- "$top/release.txt" "$top/current.txt" || { echo "These models differ from those of $commit."; exit 1; }
echo "$(wc -l <"$top/current.txt") models have the same bytes as those of $commit."
