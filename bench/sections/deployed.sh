#!/usr/bin/env bash
# Runs two drafted studies between separate processes.
set -euo pipefail
: "${LAMELLA_DATA:?}"

./lamella bench studies --deployed heart tcga-survival --json run.figures
