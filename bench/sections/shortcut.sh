#!/usr/bin/env bash
# Gives three hospitals their own stains, and 6, 18 and 30 tumours among their 36 slides.
# The mosaics are tiny, so extraction warns about each of them.
set -euo pipefail

part=0
for hospital in north south west; do
  part=$((part + 1))
  tumours=$((12 * part - 6))
  table=built/$hospital/slides.csv
  ./lamella slides build --from "${LAMELLA_DATA:?}/pcam" --source-mpp .97 --part $part/3 --hospital $hospital --stain-shift .2 --slides 60 \
    --size 8 --out built/$hospital
  ./lamella slides extract built/$hospital/slides --mpp .97 --table $table --out data/$hospital/store
  {
    head -n 1 $table
    grep -m $tumours ',1$' $table
    grep -m $((36 - tumours)) ',0$' $table
  } >data/$hospital/clinical.csv
done
./lamella study new --table data/*/clinical.csv --bags data/*/store --outcome label --head linear --out data/study.yaml
./lamella simulate data/study.yaml --data data --out stain \
  --set title=Stain 'question=Tumour or hospital?' 'task.positive="1"'
