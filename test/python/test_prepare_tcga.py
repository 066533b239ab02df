"""Prepares the studies from small made-up sources."""

import contextlib
import io
import tempfile
import unittest
import zipfile
from pathlib import Path

from prepare_tcga import FEATURES, TABLES, SourceError, prepare

HEADER = ",case_id,slide_id,is_female,oncotree_code,age,survival_months,censorship"
BREAST = f"""{HEADER},TP53_cnv,TP53_mut
0,TCGA-01-A,a.1.svs,1.0,IDC,50.0,12.5,1.0,0,1.0
1,TCGA-NA-B,b.1.svs,1.0,ILC,60.0,3.0,0.0,1,0
2,TCGA-01-C,c.1.svs,1.0,ILC,70.0,4.0,0.0,1,
3,TCGA-01-D,without-features.svs,1.0,ILC,70.0,4.0,0.0,1,0
"""
KIDNEY = f"""{HEADER}
0,TCGA-K1-E,e.1.svs,0.0,CCRCC,55.0,20.0,0.0
1,TCGA-K2-F,f.1,1.0,CHRCC,45.0,30.0,1.0
"""
CODES = "TSS Code\tSource Site\n01\tAlder, Inc.\nNA\t Birch\nK1\tUNC \nK2\tUniversity of North Carolina\n"


def write_zip(file: Path, name: str, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr(name, text)


class PreparationTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.printed = self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        (self.folder / FEATURES).mkdir(parents=True)
        for name in "abcef":
            (self.folder / FEATURES / f"{name}.1.pt").write_text(name)

    def prepare(self, breast: str = BREAST) -> None:
        write_zip(self.folder / TABLES["breast"], "breast.csv", breast)
        write_zip(self.folder / TABLES["kidney"], "tables/kidney.csv.zip", KIDNEY)
        write_zip(self.folder / "codes.zip", "tissueSourceSite.tsv", CODES)
        prepare(self.folder, self.folder / "codes.zip", self.folder / "out")

    def test_slides_with_features_get_their_hospital_and_mutation(self) -> None:
        self.prepare()
        expected = [
            "case_id,slide_id,hospital,age,tp53",
            'TCGA-01-A,a.1.svs,"Alder, Inc.",50.0,mutated',
            "TCGA-NA-B,b.1.svs,Birch,60.0,wild type",
            'TCGA-01-C,c.1.svs,"Alder, Inc.",70.0,',
        ]
        self.assertEqual(expected, (self.folder / "out/breast/tp53.csv").read_text().splitlines())
        self.assertEqual("f", (self.folder / "out/kidney/pt_files/f.1.pt").read_text())

    def test_codes_of_one_institution_are_merged_and_other_data_are_noticed(self) -> None:
        self.prepare()
        self.assertIn("kidney/clinical.csv: 2 slides, 2 patients, 1 hospitals. The values DIFFER", self.printed.getvalue())

    def test_an_unexpected_table_is_refused(self) -> None:
        changes = [
            ("censorship", "status", "lacks the columns censorship"),
            ("TP53_mut", "other", "no column TP53_mut"),
            (",0,1.0", ",0,-0.3", "'-0.3' for TP53"),
            ("TCGA-NA", "TCGA-ZZ", "tissue source ZZ"),
            (".1.svs", ".2.svs", "no features of breast"),
        ]
        for old, new, message in changes:
            with self.subTest(message), self.assertRaisesRegex(SourceError, message):
                self.prepare(BREAST.replace(old, new))

    def test_a_pointer_in_place_of_features_is_refused(self) -> None:
        (self.folder / FEATURES / "a.1.pt").write_text("version 1")
        with self.assertRaisesRegex(SourceError, "Git LFS"):
            self.prepare()
