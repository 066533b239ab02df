# yaml-language-server: $schema=lamella-study.schema.json
# The same patients as in tcga-brca.yaml, as a careful analyst would treat them first: a Cox regression with ridge, fitted to its end.
#   ./lamella simulate samples/tcga-brca-regression.yaml --data <folder of Fed-TCGA-BRCA>
study: tcga-brca
title: Survival with breast cancer in six regions, Cox regression
question: Do six regions predict survival after breast cancer better together than each alone?
caution: >-
  Two of the benchmark's covariates say whether a patient was treated, which is decided after diagnosis. Without them the C-index is about
  .03 lower.
seeds: [42]   # the split is fixed, so further seeds would share one fit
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
task: {kind: survival, time: T, event: E, loss: breslow}
inputs: {clinical: all, standardise: federated}
split: {kind: column}
model: {head: cox}
training: {rounds: 24, roundEpochs: 1, batch: 16, optimiser: {kind: adam, learningRate: 0.001}}
strategies:
  - {kind: lbfgs, ridge: 10}
