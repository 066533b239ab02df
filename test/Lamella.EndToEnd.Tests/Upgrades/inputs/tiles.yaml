study: tiles
title: Six painted slides
question: Do the tiles predict the label?
seeds: [1]
sites: [{id: north}, {id: south}]
dictionary:
  - {name: label, meaning: the outcome, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs:
  bags: {dimension: 64}
split: {kind: column}
model:
  blocks: [layerNorm, {linear: 2}, {gatedAttention: {hidden: 2}}]
training: {rounds: 2, roundSteps: 2, batch: 2, optimiser: {kind: adam, learningRate: 0.01}}
strategies: [{kind: fedavg}]
baselines: {ensemble: false, pooled: false}
reporting: {bootstrap: 50, minimumCell: 1}
