# yaml-language-server: $schema=lamella-study.schema.json
# What 'study new' drafts from tables.
#   ./lamella simulate samples/response.yaml --data samples/tutorial --out response-results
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
split: {kind: cross-validation, folds: 5}   # every patient trains and is tested
model: {head: logistic}
training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies:
  - {kind: lbfgs}   # lbfgs reads only the rounds; a fit ends earlier when it has converged
# Secure aggregation hides each hospital's updates, so that only their sum can be read.
secureAggregation: {deadlineHours: 72, attempts: 3, commonCode: 30}   # regressions also get perturbation: secret weights and a little noise
analyses:   # figures and curves over all hospitals, from masked totals
  version: 4
  thresholds: [0.2, 0.5]   # the probabilities from which a doctor would act
  adjustFor: [age, ki67, node]   # the established factors, for the table of odds or hazard ratios
  subgroups: [{variable: age, cuts: [60]}, {variable: node}]
reporting: {minimumCell: 5, verdict: {margin: 0.05}}   # margin: a difference that does not matter
