study: response
title: Response to therapy
question: Does the biopsy tell at diagnosis who will respond to therapy?
sites: [{id: north}, {id: south}, {id: west}]
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: ki67, meaning: Ki-67 positive tumour nuclei, type: number, unit: percent, typical: 25, spread: 20, knownAt: diagnosis}
  - {name: node, meaning: Lymph node status, type: code, codes: [negative, positive], knownAt: diagnosis}
  - {name: specimen, meaning: Kind of specimen on the slide, type: code, codes: [biopsy, resection, other], knownAt: diagnosis}
  - {name: timepoint, meaning: When the specimen was taken, type: code, codes: [before treatment, later], knownAt: diagnosis}
  - {name: response, meaning: Complete response to therapy, type: code, codes: ["no", "yes"], knownAt: later}
include: [{variable: age, min: 18}, {variable: specimen, codes: [biopsy]}, {variable: timepoint, codes: [before treatment]}]
stain: H&E
task: {kind: binary, outcome: response, positive: "yes"}
encoder: built-in
