tables:
  - {file: alder/patients.csv, patient: patient}
slides: {file: alder/store/slides.csv, slide: slide, patient: patient}
bags: alder/store/bags
