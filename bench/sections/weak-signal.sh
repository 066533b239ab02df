#!/usr/bin/env bash
# Drafts studies on slides that are unrelated to the outcome, and on slides with a signal in few tiles.
set -euo pipefail

heart=${LAMELLA_DATA:?}/tabular/heart/heart.csv
mkdir unrelated
cp -r "$LAMELLA_DATA/tcga/kidney/pt_files" unrelated/bags
{
  echo slide_id
  basename -s .pt unrelated/bags/* | shuf -n 740 --random-source="$heart"
} | paste -d, "$heart" - >unrelated/split.csv

# Without the third column, which has the published split, the draft cross-validates.
cut -d, -f3 --complement unrelated/split.csv >unrelated/folds.csv
for study in folds split; do
  ./lamella study new --table unrelated/$study.csv --bags unrelated/bags --site hospital --outcome disease --encoder hipt-vit4k \
    --predictors age sex cp2 cp3 cp4 trestbps chol fbs ecg1 ecg2 thalach exang oldpeak --out unrelated/$study.yaml
  ./lamella simulate unrelated/$study.yaml --data unrelated --out $study --set title=Unrelated 'question=Do the slides harm?'
done

./lamella bench real-size --out made-up --repeats 0
./lamella study new --table made-up/*/clinical.csv --bags made-up/*/bags --outcome response --encoder synthetic \
  --predictors age --out made-up/study.yaml
./lamella simulate made-up/study.yaml --data made-up --out rare \
  --set title=Rare 'question=Is it found?' baselines.{local,ensemble,pooled}=false
