# yaml-language-server: $schema=lamella-study.schema.json
# Slides assembled from real tiles with planted tumour, two simulated hospitals, one bag of tile features per slide.
#   lamella slides build ..., lamella slides extract ...   create slides and stores for both hospitals (bench/sections/samples.sh has every command)
#   ./lamella simulate samples/pcam-slides.yaml --data <folder with north/ and south/>
study: pcam-slides
title: Planted tumour on slides put together from real tiles, two stand-in hospitals
question: >-
  Can two hospitals learn together, from labels of slides alone, which slides hold tumour and where it lies?
caution: >-
  Slides are mosaics of small real tiles with planted patches of tumour, and the hospitals are stand-ins. Source tiles are dealt to hospitals and to train
  and test before slides are built; which patient a tile is from is not known, so tiles of one patient may be on both sides.
seeds: [42, 43, 44, 45, 46]
sites:
  - {id: north, name: Stand-in hospital north}
  - {id: south, name: Stand-in hospital south}
dictionary:
  - {name: label, meaning: 1 when tumour was planted on the slide, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs:
  bags: {dimension: 1152}   # SqueezeNet 1.1, ImageNet weights
split: {kind: column}
# This head reads only tiles, and has no hidden layer. To add clinical variables, take the models of slides.yaml.
model:                # the mean of the ten highest tile scores: a few tiles of tumour make a slide positive
  endsInBlocks: true
  blocks:
    - layerNorm
    - linear: 1                       # a tile's score
    - topBottom: {top: 10, bottom: 0}
    - pool: mean
training:
  rounds: 20
  roundSteps: 10
  batch: 8
  optimiser: {kind: adam, learningRate: 0.003, weightDecay: 0.0001, keepState: true}
strategies:
  - {kind: fedavg}
