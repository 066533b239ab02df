study: check
title: Lesions on painted slides, two hospitals that do not exist
seeds: [1]
sites: [{id: alder}, {id: birch}]
dictionary:
  - {name: label, meaning: 1 when the slide has a lesion, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs: {bags: {dimension: 64}}
split: {kind: seeded, testShare: 0.5, seed: 1}
model: {blocks: [layerNorm, {linear: 16}, {gatedAttention: {hidden: 16}}]}
training: {rounds: 240, roundSteps: 8, batch: 16, optimiser: {kind: adam, learningRate: 0.003}}
strategies: [{kind: fedavg}]
reporting: {bootstrap: 20, minimumCell: 5}
