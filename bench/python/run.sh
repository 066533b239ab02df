#!/usr/bin/env bash
# Runs Python with these arguments, and with the PyTorch of the baselines, which it installs at its first use.
set -euo pipefail
root=$(cd -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../.." && pwd)

# The baselines on a GPU need a PyTorch for CUDA, so LAMELLA_PYTHON can name another Python with these packages.
if [[ -z ${LAMELLA_PYTHON-} ]]; then
  "$root/eng/conda-tool.sh" pytorch python=3.13 'pytorch-cpu=2.10.*=*mkl*' numpy h5py timm=1.0.27 openslide-python tifffile imagecodecs
fi

# Without -B, Python would write into the source folders, which starts a build.
PYTHONPATH=$root/bench/python${PYTHONPATH:+:$PYTHONPATH} exec "${LAMELLA_PYTHON:-$root/artifacts/tools/pytorch/bin/python}" -B "$@"
