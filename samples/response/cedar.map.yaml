tables:
  - {file: cedar.csv, patient: patient}
