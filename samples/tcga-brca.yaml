# yaml-language-server: $schema=lamella-study.schema.json
# Breast cancer survival in six regions, with the patients, splits, model, rounds and learning rates of the published Fed-TCGA-BRCA benchmark
# (FLamby, NeurIPS 2022), so that results are comparable.
#   ./lamella simulate samples/tcga-brca.yaml --data <folder of FLamby's fed_tcga_brca>
# On raw covariates, FedAvg depends on the order of batches. For stable results, add --set inputs.standardise=federated.
study: tcga-brca
title: TCGA-BRCA survival, six regions
question: >-
  Can six regional groups of hospitals rank breast cancer patients by risk of death better together than each alone, from age, stage and
  histology at diagnosis, without any patient record leaving its group?
caution: >-
  Most patients were censored early and covariates enter unscaled as in the published benchmark, so single runs vary widely; read the spread over
  seeds, not one row.
seeds: [42, 43, 44, 45, 46]
sites:
  - {id: region-0, name: Northeast}
  - {id: region-1, name: South}
  - {id: region-2, name: West}
  - {id: region-3, name: Midwest}
  - {id: region-4, name: Europe}
  - {id: region-5, name: Canada}
dictionary:
  - {name: age_at_index, meaning: Age at diagnosis, type: number, unit: years, knownAt: diagnosis}
  - names: [
      ethnicity_not hispanic or latino, ethnicity_not reported, race_asian, race_black or african american, race_not reported, race_white,
      ajcc_pathologic_m_MX, "ajcc_pathologic_n_N0 (i-)", ajcc_pathologic_n_N1, ajcc_pathologic_n_N1a, ajcc_pathologic_n_N2,
      ajcc_pathologic_n_N2a, ajcc_pathologic_stage_Stage IA, ajcc_pathologic_stage_Stage IIA, ajcc_pathologic_stage_Stage IIB,
      ajcc_pathologic_stage_Stage IIIA, ajcc_pathologic_stage_Stage IIIC, ajcc_pathologic_t_T1c, ajcc_pathologic_t_T2,
      ajcc_pathologic_t_T3, ajcc_staging_system_edition_5th, ajcc_staging_system_edition_6th, ajcc_staging_system_edition_7th,
      icd_10_code_C50.9, morphology_8500/3, morphology_8520/3, "primary_diagnosis_Infiltrating duct carcinoma, NOS",
      "primary_diagnosis_Lobular carcinoma, NOS", prior_malignancy_yes, synchronous_malignancy_Not Reported,
      treatment_or_therapy_not reported, treatment_or_therapy_yes, tumor_stage_stage i, tumor_stage_stage ia, tumor_stage_stage iia,
      tumor_stage_stage iib, tumor_stage_stage iiia, tumor_stage_stage iiic
    ]
    meaning: 1 when the patient has this category, 0 when not (one-hot by the benchmark's authors)
    type: number
    knownAt: diagnosis
  - {name: E, meaning: 1 when the patient died, type: number, knownAt: later}
  - {name: T, meaning: Days from diagnosis to death or last contact, type: number, unit: days, typical: 1000, spread: 1000, knownAt: later}
task: {kind: survival, time: T, event: E, loss: batchMean}
inputs: {clinical: all, standardise: none}
split: {kind: column}
model: {head: cox}
training:
  rounds: 5
  roundSteps: 100
  batch: 8
  optimiser: {kind: sgd, learningRate: 0.1}
strategies:
  - {kind: fedavg}
  - {kind: fedprox, mu: 0.1}
  - {kind: scaffold, weighting: samples, optimiser: {learningRate: 0.01}}
  - {kind: fedadagrad, serverLearningRate: 1.0, beta2: 0.999, tau: 1e-8, optimiser: {learningRate: 0.01}}
  - {kind: fedadam, serverLearningRate: 0.1, beta2: 0.999, tau: 1e-8, optimiser: {learningRate: 0.01}}
  - {kind: fedyogi, serverLearningRate: 0.1, beta2: 0.999, tau: 1e-8, optimiser: {learningRate: 0.01}}
baselines:
  epochs: 30
  optimiser: {kind: adam, learningRate: 0.1}
