#!/usr/bin/env bash
# Cross-validates PyTorch's regression and network on the TCGA studies.
set -euo pipefail

bench/python/run.sh bench/python/tcga_baselines.py "${LAMELLA_DATA:?}/tcga" --json run.figures
