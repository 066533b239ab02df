# The study of ./lamella demo: painted slides of four fictional hospitals with 100 patients each, one slide per patient.
# You can copy this file as a starting point for your own slides.
study: demo
title: Response to treatment from generated tissue, four made-up hospitals
question: >-
  Can four hospitals tell at diagnosis, from a slide and a small clinical table, who will respond to treatment, better together than each alone?
caution: >-
  Slides, tables and outcomes are generated: painted tissue with planted lesions. The figures show how the product works and say nothing about
  patients.
seeds: [1, 2, 3, 4, 5]        # the verdict needs five; each draws its own test patients
sites:
  - {id: alder, name: Alder (synthetic)}
  - {id: birch, name: Birch (synthetic)}
  - {id: cedar, name: Cedar (synthetic)}
  - {id: elm, name: Elm (synthetic)}
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, knownAt: diagnosis}
  - {name: ki67, meaning: Share of Ki-67 positive tumour nuclei, type: number, unit: percent, knownAt: diagnosis}
  - {name: node, meaning: Lymph node status, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: response, meaning: Response to treatment, type: code, codes: ["no", "yes"], knownAt: later}
task: {kind: binary, outcome: response, positive: "yes"}
inputs:
  clinical: [age, ki67, node]
  bags:
    dimension: 64             # the built-in encoder
    contractSha256: 9d131a86f7ee48e4694f4f973267f26c917bffde23625eba3e9ea4ef97728a0f   # tiles of 112 px at 1 um/px
    standardise: federated    # sites send only sums; no patient data leave
    pool: [mean, spread, quartiles]   # describes all tiles of a patient in one row
  standardise: federated
  smallestGroup: 10           # a code that fewer training patients of a hospital have is hidden there
  fusion: early
split: {kind: seeded, testShare: 0.7}   # few train, so that it shows what training together adds
model: {head: logistic}
training:                     # logistic regression reads only the rounds; the rest is for networks
  rounds: 18                  # must be fewer than a hospital has training patients
  roundSteps: 8
  batch: 16
  optimiser: {kind: adam, learningRate: 0.003, weightDecay: 0.0001, keepState: true}
strategies:
  - {kind: lbfgs}
reporting:
  minimumCell: 5              # no figures on fewer patients of a class
  verdict: {margin: 0.05}     # a smaller difference in AUC does not matter
  tileCategories: [lesion, lymphocytes, stroma]   # what pathologists can name in decisive tiles
# An attention network instead, whose tile scores show where the model looks: remove "pool", and replace "fusion", "model" and
# "strategies" by
#   fusion: late
# model:
#   blocks:
#     - layerNorm
#     - linear: 32
#     - gatedAttention: {hidden: 32}
#     - linear: 16
#     - activation: relu
# strategies:
#   - {kind: fedavg}
