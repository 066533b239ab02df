# The study that waits for approval after ./lamella demo --open. It reads only the clinical table, so it ends within seconds.
study: clinical
title: Response to treatment from the clinical table alone
question: Do age, Ki-67 and lymph node status tell at diagnosis who will respond to treatment?
caution: Tables and outcomes are generated. The figures say nothing about patients.
runs: deployed
seeds: [1, 2, 3, 4, 5]
sites:
  - {id: birch, name: Birch (synthetic)}
  - {id: cedar, name: Cedar (synthetic)}
  - {id: elm, name: Elm (synthetic)}
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: ki67, meaning: Share of Ki-67 positive tumour nuclei, type: number, unit: percent, typical: 25, spread: 20, knownAt: diagnosis}
  - {name: node, meaning: Lymph node status, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: response, meaning: Response to treatment, type: code, codes: ["no", "yes"], knownAt: later}
task: {kind: binary, outcome: response, positive: "yes"}
inputs: {clinical: [age, ki67, node], standardise: declared}
split: {kind: seeded, testShare: 0.3}
model: {head: logistic}
training: {rounds: 40, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies: [{kind: lbfgs}]
secureAggregation: {deadlineHours: 72, attempts: 3}
reporting: {minimumCell: 5, verdict: {margin: 0.05}}
