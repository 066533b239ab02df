tables:
  - {file: cedar/patients.csv, patient: patient}
slides: {file: cedar/store/slides.csv, slide: slide, patient: patient}
bags: cedar/store/bags
