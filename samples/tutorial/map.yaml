# Where a hospital's table and features are. Paths start at its data folder.
tables:
  - {file: patients.csv, patient: patient}
slides: {file: store/slides.csv, slide: slide, patient: patient}
bags: store/bags
