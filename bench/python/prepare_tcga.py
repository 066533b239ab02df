"""Prepares the public TCGA studies from HIPT's repository and TCGA's code tables; docs/guides/researcher/tcga.md has the downloads."""

import argparse
import csv
import hashlib
import io
import shutil
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path

Row = dict[str, str]

FEATURES = "3-Self-Supervised-Eval/embeddings_slide_lib/vit256mean_tcga_slide_embeddings"
TABLES = {
    "breast": "2-Weakly-Supervised-Subtyping/dataset_csv/tcga_brca_subset.csv.zip",
    "kidney": "2-Weakly-Supervised-Subtyping/dataset_csv/tcga_kidney_subset.csv.zip",
}
CLINICAL_COLUMNS = ["case_id", "slide_id", "hospital", "age", "is_female", "oncotree_code", "survival_months", "censorship"]
TP53_COLUMNS = ["case_id", "slide_id", "hospital", "age", "tp53"]
MUTATION_COLUMNS = ["TP53_mut", "TP53"]

# TCGA spells some institutions in several ways.
FULL_NAMES = {"UNC": "University of North Carolina", "Mayo": "Mayo Clinic"}

# The fingerprints of the tables behind docs/results.md.
MEASURED = {
    "breast/clinical.csv": "fff4fdf67859a3b2",
    "breast/tp53.csv": "af114e4df4035dbb",
    "kidney/clinical.csv": "865bb53388a97c80",
}


class SourceError(Exception):
    """A downloaded file is not what the studies need."""


def read_zipped_table(file: Path, pattern: str, columns: set[str], delimiter: str = ",") -> Iterator[Row]:
    """Reads the first table of a zip file whose name matches, and requires these columns."""
    if not zipfile.is_zipfile(file):
        raise SourceError(f"{file} is missing, or is not a zip file.")
    with zipfile.ZipFile(file) as archive:
        names = [name for name in archive.namelist() if Path(name).match(pattern) and not name.startswith("__MACOSX")]
        if not names:
            raise SourceError(f"{file} contains no {pattern}.")
        with io.TextIOWrapper(archive.open(names[0]), encoding="utf-8-sig", errors="replace", newline="") as text:
            rows = csv.DictReader(text, delimiter=delimiter, restval="")
            if missing := columns.difference(rows.fieldnames or []):
                raise SourceError(f"{file} lacks the columns {', '.join(sorted(missing))}.")
            yield from rows


def read_institutions(file: Path) -> dict[str, str]:
    """Returns the institution of each tissue source code. A code stands for one institution and one disease."""
    institutions = {}
    for row in read_zipped_table(file, "tissueSourceSite.tsv", {"TSS Code", "Source Site"}, delimiter="\t"):
        name = row["Source Site"].strip()
        institutions[row["TSS Code"]] = FULL_NAMES.get(name, name)
    return institutions


def copy_features(source: Path, folder: Path) -> None:
    with source.open("rb") as file:
        if file.read(7) == b"version":
            raise SourceError(f"{source} is a pointer of Git LFS, so it comes from a later commit.")
    folder.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, folder / source.name)


def collect_slides(hipt: Path, organ: str, institutions: dict[str, str], out: Path) -> list[Row]:
    """Copies the features of an organ's slides, and returns the rows of those that have features."""
    slides = []
    for row in read_zipped_table(hipt / TABLES[organ], "*.csv*", set(CLINICAL_COLUMNS) - {"hospital"}):
        name = row["slide_id"].removesuffix(".svs")
        features = hipt / FEATURES / f"{name}.pt"
        if not features.exists():
            continue
        copy_features(features, out / organ / "pt_files")
        code = row["case_id"].removeprefix("TCGA-")[:2]
        if code not in institutions:
            raise SourceError(f"The code tables lack the tissue source {code}.")
        slide = {column: row[column] for column in CLINICAL_COLUMNS + MUTATION_COLUMNS if column in row}
        slides.append(slide | {"slide_id": f"{name}.svs", "hospital": institutions[code]})
    if not slides:
        raise SourceError(f"{hipt / FEATURES} has no features of {organ} slides.")
    return slides


def read_tp53(slide: Row) -> str:
    cells = [slide[column] for column in MUTATION_COLUMNS if column in slide]
    if not cells:
        raise SourceError(f"The breast table has no column {' or '.join(MUTATION_COLUMNS)}. The other three studies are ready.")
    if cells[0] == "":
        return ""
    count = cells[0].removesuffix(".0")
    if not count.isdigit():
        raise SourceError(f"The breast table has '{cells[0]}' for TP53, in place of a number of mutations.")
    return "mutated" if int(count) > 0 else "wild type"


def fingerprint(slides: list[Row], columns: list[str]) -> str:
    """Hashes a table without its order, and without the hospitals, whose names can be spelled in several ways."""
    lines = [",".join(slide[column].removesuffix(".0") for column in columns if column != "hospital") for slide in slides]
    return hashlib.sha256("\n".join(sorted(lines)).encode()).hexdigest()[:16]


def write_table(out: Path, name: str, slides: list[Row], columns: list[str]) -> None:
    partial = out / f"{name}.part"
    with partial.open("w", encoding="utf-8", newline="") as file:
        table = csv.DictWriter(file, columns, extrasaction="ignore", lineterminator="\n")
        table.writeheader()
        table.writerows(slides)
    partial.replace(out / name)

    patients = {slide["case_id"] for slide in slides}
    hospitals = {slide["hospital"] for slide in slides}
    verdict = "equal" if fingerprint(slides, columns) == MEASURED[name] else "DIFFER from"
    print(f"{name}: {len(slides)} slides, {len(patients)} patients, {len(hospitals)} hospitals. The values {verdict} the measured ones.")


def prepare(hipt: Path, code_tables: Path, out: Path) -> None:
    institutions = read_institutions(code_tables)
    slides = {organ: collect_slides(hipt, organ, institutions, out) for organ in TABLES}
    for organ in TABLES:
        write_table(out, f"{organ}/clinical.csv", slides[organ], CLINICAL_COLUMNS)
    write_table(out, "breast/tp53.csv", [slide | {"tp53": read_tp53(slide)} for slide in slides["breast"]], TP53_COLUMNS)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("hipt", type=Path, help="the clone of HIPT's repository")
    parser.add_argument("code_tables", type=Path, help="tcga_code_tables.zip")
    parser.add_argument("out", type=Path, help="the folder for the studies, such as data/tcga")
    arguments = parser.parse_args()
    try:
        prepare(arguments.hipt, arguments.code_tables, arguments.out)
    except (SourceError, zipfile.BadZipFile) as error:
        sys.exit(f"{error}\nDownload the sources as in docs/guides/researcher/tcga.md, and repeat the command.")
    except OSError as error:
        sys.exit(f"{error}\nCheck the path and the free space, and repeat the command.")


if __name__ == "__main__":
    main()
