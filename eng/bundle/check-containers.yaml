study: check
title: Three small tables, within the starting policy
seeds: [1]
sites: [{id: alder}, {id: birch}, {id: cedar}]
dictionary:
  - {names: [a, b], meaning: a number, type: number, knownAt: diagnosis}
  - {name: y, meaning: outcome, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: y, positive: 1}
inputs: {clinical: all, standardise: federated}
split: {kind: seeded, testShare: 0.3}
model: {head: linear}
training: {rounds: 60, roundSteps: 8, batch: 16, optimiser: {kind: adam, learningRate: 0.01}}
strategies: [{kind: fedavg}]
reporting: {bootstrap: 20, minimumCell: 5}
