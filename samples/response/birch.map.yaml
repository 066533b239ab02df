tables:
  - {file: birch.csv, patient: patient}
