study: masked
title: Three made-up tables under masks
question: Do two numbers predict the label?
seeds: [1]
sites: [{id: north}, {id: south}, {id: west}]
dictionary:
  - {name: a, meaning: a number, type: number, typical: 0, spread: 0.2, knownAt: diagnosis}
  - {name: b, meaning: a number, type: number, typical: 0, spread: 1, knownAt: diagnosis}
  - {name: label, meaning: the outcome, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs: {clinical: [a, b], standardise: declared}
split: {kind: column}
model: {head: logistic}
training: {rounds: 16, roundEpochs: 1, batch: 8, optimiser: {kind: adam, learningRate: 0.01}}
strategies: [{kind: lbfgs, ridge: 1}]
secureAggregation: {blur: on}
quorum: {sites: 3}
baselines: {local: false, ensemble: false, pooled: false}
reporting: {bootstrap: 50, minimumCell: 1}
