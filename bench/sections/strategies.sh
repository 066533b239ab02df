#!/usr/bin/env bash
# Trains each strategy on FLamby's TCGA-BRCA, with raw and with standardised covariates.
set -euo pipefail

study=(samples/tcga-brca.yaml --data "${LAMELLA_DATA:?}/tabular/flamby/fed_tcga_brca" --seed {42..61})
./lamella simulate "${study[@]}" --out raw
./lamella simulate "${study[@]}" --out standardised --set inputs.standardise=federated
