# yaml-language-server: $schema=lamella-study.schema.json
# Patients with breast histology (tiles of 50 px) in three simulated hospitals, one bag of tile features per patient.
#   ./lamella bags make ...   writes the bags and patients.csv into a folder: patient, id_block, outcome (docs/reference/tables.md)
#   ./lamella simulate samples/idc.yaml --data <that folder>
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
  bags: {dimension: 1152}   # SqueezeNet 1.1, ImageNet weights
split: {kind: seeded, testShare: 0.3}
model:                # WELDON on normalised features: a tile's score shows how strongly it indicates carcinoma
  endsInBlocks: true
  blocks:
    - layerNorm
    - linear: 1
    - topBottom: {top: 10, bottom: 10}
    - pool: mean
training:
  rounds: 20
  roundSteps: 10
  batch: 8
  optimiser: {kind: adam, learningRate: 0.001, weightDecay: 0.0001, keepState: true}
strategies:
  - {kind: fedavg}
  - {kind: fedprox, mu: 0.01}
