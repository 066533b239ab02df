study: tables
title: Two made-up tables
question: Do two numbers predict the label?
seeds: [1]
sites: [{id: north}, {id: south}]
dictionary:
  - {name: a, meaning: a number, type: number, knownAt: diagnosis}
  - {name: b, meaning: a number, type: number, knownAt: diagnosis}
  - {name: label, meaning: the outcome, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs: {clinical: [a, b], standardise: federated}
split: {kind: seeded, testShare: 0.3}
model:
  blocks: [{linear: 4}, {activation: relu}, {dropout: 0.3}]
training:
  rounds: 16
  roundSteps: 8
  batch: 8
  optimiser: {kind: adam, learningRate: 0.01, keepState: true}
strategies: [{kind: fedavg}]
reporting: {bootstrap: 50, minimumCell: 1}
