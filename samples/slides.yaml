# yaml-language-server: $schema=lamella-study.schema.json
# What 'study new' drafts from tables and slides. The first two steps of docs/tutorials/first-study.md make the data.
#   ./lamella simulate samples/slides.yaml --data tutorial/data --out slides-results
study: slides
title: Response to treatment from slides and clinical data
caution: The patients are made up.
runs: deployed
seeds: [42]
sites: [{id: alder}, {id: birch}, {id: cedar}]
dictionary:
  - {name: age, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: ki67, type: number, typical: 25, spread: 20, knownAt: diagnosis}
  - {name: node, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: response, type: code, codes: [no, yes], knownAt: later}
stain: "H&E"   # slides of another stain are left out; any takes all
task: {kind: binary, outcome: response, positive: yes}
inputs:   # clinical: all, or a list of names
  clinical: all
  standardise: declared
  bags: {dimension: 64, standardise: noisy}   # a draft also records the encoder and the tiles of your store
split: {kind: cross-validation, folds: 5}   # every patient trains and is tested
models:   # lbfgs reads only the rounds; a fit ends earlier when it has converged
  - name: clinical
    reads: clinical
    model: {head: logistic}
    training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
    strategy: {kind: lbfgs}
  - name: regression
    pool: [mean, spread, quartiles]
    fusion: early
    model: {head: logistic}
    training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
    strategy: {kind: lbfgs, chooseRidge: true, blendRidge: true}
  - name: network
    fusion: late
    model: {head: attention, leaky: true, averageWith: regression, clinicalSpeed: 6.7, clinicalSteps: 16, clinicalPenalty: 0.21}
    training:
      rounds: 24
      roundSteps: 8
      batch: 16
      tilesPerStep: 256
      optimiser: {kind: adamW, learningRate: 0.015, weightDecay: 4.2, risingDecay: true, schedule: cosine, keepState: true}
    strategy: {kind: fedavg}
primary: network   # answers the study
# Secure aggregation hides each hospital's updates, so that only their sum can be read.
secureAggregation: {deadlineHours: 72, attempts: 3, commonCode: 30}   # regressions also get perturbation: secret weights and a little noise
analyses:   # figures and curves over all hospitals, from masked totals
  version: 4
  thresholds: [0.2, 0.5]   # the probabilities from which a doctor would act
  adjustFor: [age, ki67, node]   # the established factors, for the table of odds or hazard ratios
  subgroups: [{variable: age, cuts: [60]}, {variable: node}]
reporting: {minimumCell: 5, verdict: {margin: 0.05}}   # margin: a difference that does not matter
