study: biomarker
title: A biomarker from the slide
question: Does the slide show which colorectal tumours have microsatellite instability?
sites: [{id: north}, {id: south}, {id: west}]
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: sex, meaning: Sex, type: code, codes: [female, male], knownAt: diagnosis}
  - {name: side, meaning: Side of the tumour, type: code, codes: [left, right], knownAt: diagnosis}
  - {name: msi, meaning: Microsatellite status, type: code, codes: [stable, unstable], knownAt: later}
include: [{variable: age, min: 18}]
stain: H&E
task: {kind: binary, outcome: msi, positive: unstable}
encoder: built-in
