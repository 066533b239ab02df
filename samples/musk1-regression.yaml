# yaml-language-server: $schema=lamella-study.schema.json
# The molecules of musk1.yaml with a regression, whose penalty is chosen on training molecules: a cross-validation within a cross-validation.
#   ./lamella simulate samples/musk1-regression.yaml --data <folder of bags; see musk1.yaml>
study: musk1
title: MUSK1, 10-fold cross-validation of a regression
question: Does a regression on pooled features reach the published accuracy of attention on a public multiple-instance data set?
caution: A check of the method on molecules, not a federated study; there is one site.
seeds: [1]
sites:
  - {id: musk, name: MUSK1}
dictionary:
  - {name: outcome, meaning: 1 when the molecule smells of musk, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: outcome, positive: 1}
inputs:
  bags: {dimension: 166, standardise: site, pool: [mean, spread, quartiles]}
split: {kind: cross-validation, folds: 10}
model: {head: logistic}
training: {rounds: 24, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies:
  - {kind: lbfgs, chooseRidge: true}
baselines: {local: false, ensemble: false}
