# yaml-language-server: $schema=lamella-study.schema.json
# MUSK1 (Dietterich et al. 1997): a molecule is a bag of shapes, and smells of musk if one of its shapes does. It is the classic test of
# attention-based multiple-instance learning.
#   ./lamella bags import ...   writes the bags and patients.csv into a folder (docs/reference/tables.md)
#   ./lamella simulate samples/musk1.yaml --data <that folder>
study: musk1
title: MUSK1, 10-fold cross-validation of attention MIL
question: Does the attention head reach its published accuracy on a public multiple-instance data set?
caution: A check of the head on molecules, not a federated study; there is one site.
seeds: [1]
sites:
  - {id: musk, name: MUSK1}
dictionary:
  - {name: outcome, meaning: 1 when the molecule smells of musk, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: outcome, positive: 1}
inputs:
  bags: {dimension: 166}
split: {kind: cross-validation, folds: 10}
model:
  blocks:             # embedding of Ilse et al. 2018 for the classic data sets, on features normalised per instance
    - layerNorm
    - linear: 256
    - activation: relu
    - dropout: 0.5
    - linear: 128
    - activation: relu
    - dropout: 0.5
    - linear: 64
    - activation: relu
    - gatedAttention: {hidden: 64, gated: true}
training:
  rounds: 60
  roundEpochs: 1
  batch: 1
  optimiser: {kind: adam, learningRate: 0.0005, weightDecay: 0.005, keepState: true}
strategies:
  - {kind: fedavg}
baselines: {local: false, ensemble: false}
