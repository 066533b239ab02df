# yaml-language-server: $schema=lamella-study.schema.json
# Uses the same table as camelyon16.yaml. Each hospital's map selects 20 training slides with the run's seed.
#   ./lamella simulate samples/camelyon16-small.yaml --data <folder of camelyon16_slide_features.csv>
study: camelyon16-small
title: CAMELYON16 slide features, twenty training slides a hospital
question: >-
  Does joining help two hospitals that have only twenty training slides each, one with few tumours and one with many?
caution: >-
  Training slides are cut to 20 a hospital with opposite label shift (5 and 15 tumours) to show where joining helps; the test slides are
  the official ones.
seeds: [42, 43, 44, 45, 46]
sites:
  - {id: rumc, name: Radboud University Medical Center}
  - {id: umcu, name: University Medical Center Utrecht}
dictionary:
  - names: [
      ratio_cancer_tissue50, ratio_cancer_tissue60, ratio_cancer_tissue70, ratio_cancer_tissue80, ratio_cancer_tissue90,
      ratio_sum_tissue50, ratio_sum_tissue60, ratio_sum_tissue70, ratio_sum_tissue80, ratio_sum_tissue90, largest_area,
      eccentricity_largest, extend_largest, area_bbox_largest, major_axis_length_largest, maxprob_largest, minprob_largest,
      aveprob_largest, aspect_ratio_bbox_largest, solidity_largest, second_largest_area, eccentricity_second_largest,
      extend_second_largest, area_bbox_second_largest, major_axis_length_second_largest, maxprob_second_largest, minprob_second_largest,
      aveprob_second_largest, aspect_ratio_bbox_second_largest, solidity_second_largest
    ]
    meaning: Slide-level feature of a tumour probability map
    type: number
    knownAt: diagnosis
  - {name: label, meaning: 1 when the lymph node slide holds a metastasis, type: code, codes: [0, 1], knownAt: later}
task: {kind: binary, outcome: label, positive: 1}
inputs: {clinical: all, standardise: federated}
split: {kind: column}
model: {head: logistic}
training:
  rounds: 20
  roundSteps: 10
  batch: 16
  optimiser: {kind: adam, learningRate: 0.01, weightDecay: 0.001, keepState: true}
strategies:
  - {kind: fedavg}
  - {kind: fedprox, mu: 0.1}
  - {kind: fedadam, serverLearningRate: 0.1, tau: 1e-3}
