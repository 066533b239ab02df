# yaml-language-server: $schema=lamella-study.schema.json
# What 'study new' drafts from tables with --epsilon 5: differential privacy.
#   ./lamella simulate samples/response-private.yaml --data samples/tutorial --out response-private-results
study: response
title: Response to treatment from clinical data
caution: The patients are made up.
runs: deployed
seeds: [42]
sites: [{id: alder}, {id: birch}, {id: cedar}]
dictionary:
  - {name: age, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: ki67, type: number, typical: 25, spread: 20, knownAt: diagnosis}
  - {name: node, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: response, type: code, codes: [no, yes], knownAt: later}
task: {kind: binary, outcome: response, positive: yes}
inputs: {clinical: all, standardise: declared}   # clinical: all, or a list of names
split: {kind: cross-validation, folds: 1}   # every patient trains and is tested without her own outcome
model: {head: logistic}
training: {rounds: 16, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies:
  - {kind: lbfgs}   # stands for the private regression; 'privacy' fixes model, training and strategies
# Secure aggregation hides each hospital's updates, so that only their sum can be read.
secureAggregation: {deadlineHours: 72, attempts: 3}
analyses: {version: 4}   # the model's accuracy, from sums that differential privacy covers
# Differential privacy takes the dictionary's codes, typical values and spreads to be public knowledge.
privacy: {epsilon: 5}   # differential privacy; smaller is safer, and costs more accuracy
reporting: {minimumCell: 5}
