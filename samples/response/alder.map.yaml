tables:
  - {file: alder.csv, patient: patient}
