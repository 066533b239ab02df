tables: [{file: SITE.csv, patient: patient}]
split: {column: part, train: train, test: test}
slides: {file: store/slides.csv, slide: slide, patient: patient}
bags: store/bags
