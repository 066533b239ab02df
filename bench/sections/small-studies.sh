#!/usr/bin/env bash
# Runs the small studies on the hospitals that had no part in choosing the drafted settings.
set -euo pipefail

bench/python/run.sh -m small_studies "${LAMELLA_DATA:?}/tcga" confirming --out .
