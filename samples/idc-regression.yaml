# yaml-language-server: $schema=lamella-study.schema.json
# The patients of idc.yaml, with the tiles of each pooled to one row.
#   ./lamella simulate samples/idc-regression.yaml --data <folder of bags; see idc.yaml>
study: idc
title: Invasive carcinoma in breast tissue, three stand-in hospitals
question: >-
  Can three hospitals tell patients whose tissue holds much invasive carcinoma (at least a quarter of the tiles) from the others better together
  than each alone, learning from tiles without tile labels?
caution: >-
  The hospitals are stand-ins: blocks of patient numbers, since the true hospital of each patient is not known. The outcome is derived from tile
  labels and is not a clinical one.
seeds: [42, 43, 44, 45, 46]
sites:
  - {id: block-0, name: Stand-in hospital 1}
  - {id: block-1, name: Stand-in hospital 2}
  - {id: block-2, name: Stand-in hospital 3}
dictionary:
  - {name: outcome, meaning: 1 when at least 25 % of the patient's tiles are carcinoma, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: outcome, positive: 1}
inputs:
  bags: {dimension: 1152, standardise: federated, pool: [mean, spread, quartiles]}
split: {kind: seeded, testShare: 0.3}
model: {head: logistic}
training: {rounds: 24, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies:
  - {kind: lbfgs}
