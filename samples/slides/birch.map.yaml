tables:
  - {file: birch/patients.csv, patient: patient}
slides: {file: birch/store/slides.csv, slide: slide, patient: patient}
bags: birch/store/bags
