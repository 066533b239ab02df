# The study of ./lamella demo: painted slides of four fictional hospitals with 70 patients each, one slide per patient.
# Inputs, split, models and reporting are what 'study new' drafts for hospitals of this size.
study: demo
title: Response to treatment from generated tissue, four made-up hospitals
question: >-
  Can four hospitals tell at diagnosis, from a slide and a small clinical table, who will respond to treatment, better together than each alone?
caution: >-
  Slides, tables and outcomes are generated: painted tissue with planted lesions, in which responders have a small focus of lymphocytes.
  The tissue review uses the painter's own labels. The figures show how the product works and say nothing about patients.
runs: deployed
seeds: [1]
sites:
  - {id: alder, name: Alder (synthetic)}
  - {id: birch, name: Birch (synthetic)}
  - {id: cedar, name: Cedar (synthetic)}
  - {id: elm, name: Elm (synthetic)}
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: ki67, meaning: Share of Ki-67 positive tumour nuclei, type: number, unit: percent, typical: 25, spread: 20, knownAt: diagnosis}
  - {name: node, meaning: Lymph node status, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: response, meaning: Response to treatment, type: code, codes: ["no", "yes"], knownAt: later}
stain: H&E
task: {kind: binary, outcome: response, positive: "yes"}
inputs:
  clinical: [age, ki67, node]
  bags:
    dimension: 64             # the built-in encoder
    contractSha256: 9d131a86f7ee48e4694f4f973267f26c917bffde23625eba3e9ea4ef97728a0f   # tiles of 112 px at 1 um/px
    standardise: noisy        # sites send one set of sums with noise, which also serves later studies
  standardise: declared
split: {kind: cross-validation, folds: 5}   # every patient trains and is tested
models:
  - name: clinical
    reads: clinical
    model: {head: logistic}
    training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
    strategy: {kind: lbfgs}   # reads only the rounds, and ends earlier when it has converged
  - name: regression
    pool: [mean, spread, quartiles]   # describes all tiles of a patient in one row
    fusion: early
    model: {head: logistic}
    training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
    strategy: {kind: lbfgs, chooseRidge: true, blendRidge: true}
  - name: network
    fusion: late
    model: {head: attention, leaky: true, averageWith: regression, clinicalSpeed: 6.7, clinicalSteps: 16, clinicalPenalty: 0.18}
    training:
      rounds: 24
      roundSteps: 8
      batch: 16
      tilesPerStep: 256
      optimiser: {kind: adamW, learningRate: 0.015, weightDecay: 3.6, risingDecay: true, schedule: cosine, keepState: true}
    strategy: {kind: fedavg}
primary: network              # answers the study
secureAggregation: {deadlineHours: 72, attempts: 3}   # only sums over hospitals can be read
analyses:                     # figures and curves over all hospitals, from masked totals
  version: 4
  thresholds: [0.2, 0.5]
  adjustFor: [node, age, ki67]
  subgroups: [{variable: age, cuts: [60]}, {variable: node}]
quorum: {sites: 3}            # after the deadline, one absent hospital is left out
reporting:
  minimumCell: 5              # no figures on fewer patients of a class
  verdict: {margin: 0.05}     # a smaller difference in AUC does not matter
  tileCategories: [lesion, lymphocytes, stroma]   # added to the draft: what pathologists can name in decisive tiles
