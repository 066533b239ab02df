"""Draws small studies from TCGA's tables. A study follows from its name alone, so no result can influence it."""

from __future__ import annotations

import csv
import math
import random
from collections import Counter
from dataclasses import dataclass, field, replace
from pathlib import Path

# Settings are chosen on the first half of the hospitals, and confirmed on the second.
HALVES = ("choosing", "confirming")
HOSPITALS = range(2, 6)
PATIENTS = range(100, 301)
EVENTS = range(15, 61)
MIN_HOSPITAL = 15
ATTEMPTS = 10_000


@dataclass(frozen=True)
class Question:
    table: str
    column: str
    codes: tuple[str, ...]  # the classes; for survival, the subtypes that are included
    is_survival: bool = False


QUESTIONS = {
    "lobular": Question("breast/clinical.csv", "oncotree_code", ("IDC", "ILC")),
    "tp53": Question("breast/tp53.csv", "tp53", ("wild type", "mutated")),
    "breast-survival": Question("breast/clinical.csv", "oncotree_code", ("IDC", "ILC"), is_survival=True),
    "papillary": Question("kidney/clinical.csv", "oncotree_code", ("CCRCC", "PRCC")),
    "three-subtypes": Question("kidney/clinical.csv", "oncotree_code", ("CCRCC", "PRCC", "CHRCC")),
    "kidney-survival": Question("kidney/clinical.csv", "oncotree_code", ("CCRCC",), is_survival=True),
}

# These studies have the patients of "lobular", with outcomes whose cause is known.
CONTROLS = ("useless", "planted", "shuffled")


@dataclass(frozen=True)
class Patient:
    name: str
    hospital: str
    label: int  # the class; for survival, 1 for a death
    months: float | None
    predictors: dict[str, float | str]
    slides: list[Path] = field(default_factory=list[Path])
    donor: Path | None = None  # the slide of another organ, one region of which replaces one of hers


def draw_study(data: Path, half: str, kind: str, number: int) -> list[Patient]:
    lots = random.Random(f"{half} {kind} {number}")
    hospitals = list_hospitals(data, half)
    question = QUESTIONS["lobular" if kind in CONTROLS else kind]
    patients = draw_patients(read_patients(data, question, hospitals), question, lots)
    if kind == "useless":
        patients = decide_by_age(patients, lots)
    if kind == "shuffled":
        patients = shuffle_labels(patients, lots)
    if kind == "planted":
        patients = plant(patients, read_patients(data, QUESTIONS["kidney-survival"], hospitals), lots)

    # TCGA's tables offer little besides age. Real ones have more columns, and most of these say nothing.
    if number % 2 == 0:
        return [add_idle_predictors(patient, lots) for patient in patients]
    return patients


def read_rows(table: Path) -> list[dict[str, str]]:
    with table.open(newline="") as file:
        return list(csv.DictReader(file))


def list_hospitals(data: Path, half: str) -> set[str]:
    """Deals the hospitals into the halves by turns, the largest first. A hospital is in the same half for both organs."""
    rows = read_rows(data / "breast/clinical.csv") + read_rows(data / "kidney/clinical.csv")
    sizes = Counter({row["case_id"]: row["hospital"] for row in rows}.values())
    largest_first = sorted(sizes, key=lambda name: (-sizes[name], name))
    return set(largest_first[HALVES.index(half) :: len(HALVES)])


def read_patients(data: Path, question: Question, hospitals: set[str]) -> list[Patient]:
    table = data / question.table
    needed = ["age", "survival_months", "censorship"] if question.is_survival else ["age"]
    patients: dict[str, Patient] = {}
    for row in read_rows(table):
        is_complete = all(row[column] and float(row[column]) >= 0 for column in needed)
        if is_complete and row["hospital"] in hospitals and row[question.column] in question.codes:
            patient = patients.setdefault(row["case_id"], describe(row, question))
            patient.slides.append((table.parent / "pt_files" / row["slide_id"]).with_suffix(".pt"))
    return [patients[name] for name in sorted(patients)]


def describe(row: dict[str, str], question: Question) -> Patient:
    predictors: dict[str, float | str] = {"age": float(row["age"])}
    if not question.is_survival:
        return Patient(row["case_id"], row["hospital"], question.codes.index(row[question.column]), None, predictors)
    has_died = float(row["censorship"]) == 0
    return Patient(row["case_id"], row["hospital"], int(has_died), float(row["survival_months"]), predictors)


def draw_patients(everybody: list[Patient], question: Question, lots: random.Random) -> list[Patient]:
    """Draws hospitals, and then some of their patients, until the study has the usual size."""
    sizes = Counter(patient.hospital for patient in everybody)
    eligible = sorted(name for name in sizes if sizes[name] >= MIN_HOSPITAL)
    for _ in range(ATTEMPTS):
        hospitals = lots.sample(eligible, min(lots.choice(HOSPITALS), len(eligible)))
        candidates = [patient for patient in everybody if patient.hospital in hospitals]
        patients = lots.sample(candidates, min(lots.choice(PATIENTS), len(candidates)))
        smallest = min(Counter(patient.hospital for patient in patients).values())
        if len(patients) in PATIENTS and count_events(patients, question) in EVENTS and smallest >= MIN_HOSPITAL:
            return patients
    raise ValueError(f"{question.table} has too few patients for a study.")


def count_events(patients: list[Patient], question: Question) -> int:
    """Counts the deaths, or the patients of the rarest class."""
    counts = Counter(patient.label for patient in patients)
    if question.is_survival:
        return counts[1]
    return min(counts[label] for label in range(len(question.codes)))


def draw_event_count(patients: list[Patient], lots: random.Random) -> int:
    return min(lots.choice(EVENTS), len(patients) // 2)


def decide_by_age(patients: list[Patient], lots: random.Random) -> list[Patient]:
    """Gives outcomes by a logistic model, in which 13 years, a standard deviation, add 1.5 to the log odds."""

    def draw_liability(patient: Patient) -> float:
        lot = lots.random()
        return 1.5 * float(patient.predictors["age"]) / 13 + math.log(lot / (1 - lot))

    most_liable = sorted(patients, key=draw_liability, reverse=True)[: draw_event_count(patients, lots)]
    return [replace(patient, label=int(patient in most_liable)) for patient in patients]


def shuffle_labels(patients: list[Patient], lots: random.Random) -> list[Patient]:
    others = lots.sample(patients, len(patients))
    return [replace(patient, label=other.label) for patient, other in zip(patients, others, strict=True)]


def plant(patients: list[Patient], donors: list[Patient], lots: random.Random) -> list[Patient]:
    """Makes the first patients positive, whose order is random. Each has her own donor, so no region is in two folds."""
    chosen = lots.sample(donors, draw_event_count(patients, lots))
    positive = [replace(patient, label=1, donor=donor.slides[0]) for patient, donor in zip(patients, chosen, strict=False)]
    return positive + [replace(patient, label=0) for patient in patients[len(chosen) :]]


def add_idle_predictors(patient: Patient, lots: random.Random) -> Patient:
    idle: dict[str, float | str] = {
        "bmi": round(lots.gauss(27, 4), 1),
        "albumin": round(lots.gauss(40, 4), 1),
        "side": lots.choice(["left", "right"]),
        "smoking": lots.choice(["never", "former", "current"]),
    }
    return replace(patient, predictors=patient.predictors | idle)
