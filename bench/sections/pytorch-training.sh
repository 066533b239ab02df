#!/usr/bin/env bash
# Trains the same network in Lamella and in PyTorch, in turn.
set -euo pipefail

# The first use installs PyTorch, which must not count as its time.
bench/python/run.sh -c 'import torch'
./lamella bench real-size --repeats 1 --peer 'bench/python/run.sh bench/python/deepmil_peer.py' --json run.figures
