#!/usr/bin/env bash
# Simulates the protocols in samples on public data, with their negative controls, and tests their heatmaps.
set -euo pipefail

brca=${LAMELLA_DATA:?}/tabular/flamby/fed_tcga_brca
squeezenet=$LAMELLA_DATA/backbone/squeezenet1_1_features.onnx

./lamella simulate samples/camelyon16.yaml --data "$LAMELLA_DATA/tabular" --out camelyon
./lamella simulate samples/camelyon16-small.yaml --data "$LAMELLA_DATA/tabular" --out camelyon-small --seed {42..61}
./lamella simulate samples/camelyon16-small.yaml --data "$LAMELLA_DATA/tabular" --out camelyon-regression --seed {42..61} \
  --set 'strategies=[{kind: lbfgs}]'

./lamella simulate samples/tcga-brca-regression.yaml --data "$brca" --out brca

./lamella bags import --table "$LAMELLA_DATA/mil/musk1.csv" --divide-by 100 --out musk-bags
./lamella simulate samples/musk1.yaml --data musk-bags --out musk
./lamella simulate samples/musk1-regression.yaml --data musk-bags --out musk-regression

./lamella bags make --tiles "$LAMELLA_DATA/idc" --index "$LAMELLA_DATA/idc/index.csv" --encoder "$squeezenet" --mpp 4 \
  --label-column label --positive-share 0.25 --carry id_block --out idc-bags
./lamella simulate samples/idc.yaml --data idc-bags --out idc --seed {42..61}
./lamella simulate samples/idc-regression.yaml --data idc-bags --out idc-regression --seed {42..61}

# The four parts have the same seed, so they share no tile.
./lamella encoder add "$squeezenet" --license BSD-3-Clause --name squeezenet
./lamella encoder contract squeezenet --mpp .97 --tile-size 115 --tissue otsu --out contract.json
part=1
for hospital in north south; do
  own=pcam/$hospital
  build=(./lamella slides build --from "$LAMELLA_DATA/pcam" --source-mpp .97 --seed 1 --hospital "$hospital")
  "${build[@]}" --part $part/4 --slides 50 --out "$own/train"
  "${build[@]}" --part $((part + 1))/4 --first 51 --slides 40 --out "$own/test"
  part=$((part + 2))
  sed '1s/$/,part/; 2,$s/$/,train/' "$own/train/slides.csv" >"$own/clinical.csv"
  sed '1d; s/$/,test/' "$own/test/slides.csv" >>"$own/clinical.csv"
  for slides in "$own/train" "$own/test"; do
    ./lamella slides extract "$slides" --contract contract.json --regions "$slides/truth" --truth-class Tumor \
      --table "$own/clinical.csv" --out "$own/store"
  done
done
./lamella simulate samples/pcam-slides.yaml --data pcam --out mosaics

./lamella explain mosaics --data pcam --site north --cases 40 --out mosaics-maps
./lamella explain idc --data idc-bags --site block-0 --cases 40 --out idc-maps
./lamella explain idc-regression --data idc-bags --site block-0 --cases 40 --out idc-regression-maps

control=(--set reporting.permuteOutcome=true 'strategies=[{kind: fedavg}]' baselines.{local,ensemble,pooled}'=false')
./lamella simulate samples/camelyon16-small.yaml --data "$LAMELLA_DATA/tabular" --out camelyon-control --seed {42..61} "${control[@]}"
./lamella simulate samples/idc.yaml --data idc-bags --out idc-control --seed {42..101} "${control[@]}"
./lamella simulate samples/pcam-slides.yaml --data pcam --out mosaics-control --seed {42..61} "${control[@]}"
