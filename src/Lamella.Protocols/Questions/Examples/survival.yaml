study: survival
title: Overall survival
question: Does the slide tell more about survival than age, grade and stage?
sites: [{id: north}, {id: south}, {id: west}]
dictionary:
  - {name: age, meaning: Age at diagnosis, type: number, unit: years, typical: 60, spread: 12, knownAt: diagnosis}
  - {name: grade, meaning: Histological grade, type: code, codes: [G1, G2, G3], knownAt: diagnosis}
  - {name: stage, meaning: Stage at diagnosis, type: code, codes: [I, II, III, IV], knownAt: diagnosis}
  - {name: months, meaning: From diagnosis to death or last contact, type: number, unit: months, typical: 48, spread: 30, knownAt: later}
  - {name: died, meaning: "1 if dead, 0 if alive at the last contact", type: code, codes: ["0", "1"], knownAt: later}
include: [{variable: age, min: 18}]
stain: H&E
task: {kind: survival, time: months, event: died}
encoder: built-in
