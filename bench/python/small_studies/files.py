"""Turns drawn patients into tensors for the baselines, and into a table and bags for Lamella."""

from __future__ import annotations

import csv
import random
from pathlib import Path

import torch
from torch import Tensor

from cohort import Cohort
from small_studies.draws import Patient

TABLE = "patients.csv"
BAGS = "bags"


def read_bag(patient: Patient) -> Tensor:
    bag = torch.cat([torch.load(slide, weights_only=True) for slide in patient.slides]).float()
    if patient.donor is None:
        return bag
    lots = random.Random(patient.name)
    regions = torch.load(patient.donor, weights_only=True)
    bag[lots.randrange(len(bag))] = regions[lots.randrange(len(regions))]
    return bag


def encode_predictors(patients: list[Patient]) -> Tensor:
    """Returns a standardised column for each number, and a column of 0 and 1 for each code."""
    columns: list[Tensor] = []
    for name in patients[0].predictors:
        cells = [patient.predictors[name] for patient in patients]
        if isinstance(cells[0], str):
            columns += [torch.tensor([float(cell == code) for cell in cells]) for code in sorted(set(cells))]
        else:
            numbers = torch.tensor(cells)
            columns.append((numbers - numbers.mean()) / numbers.std())
    return torch.stack(columns, 1)


def build_cohort(patients: list[Patient]) -> Cohort:
    """Appends a patient's predictors to each of her tiles, so that the baselines read them too."""
    bags: list[Tensor] = []
    for patient, predictors in zip(patients, encode_predictors(patients), strict=True):
        tiles = read_bag(patient)
        bags.append(torch.cat([tiles, predictors.expand(len(tiles), -1)], 1))
    labels = torch.tensor([patient.label for patient in patients])
    times = None if patients[0].months is None else torch.tensor([patient.months for patient in patients])
    return Cohort(bags, labels, times)


def write_study(patients: list[Patient], folder: Path) -> None:
    (folder / BAGS).mkdir(parents=True, exist_ok=True)
    for patient in patients:
        torch.save(read_bag(patient), folder / BAGS / f"{patient.name}.pt")
    rows = [describe_row(patient) for patient in patients]
    with (folder / TABLE).open("w", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)


def describe_row(patient: Patient) -> dict[str, float | str]:
    row: dict[str, float | str] = {"patient": patient.name, "hospital": patient.hospital, **patient.predictors}
    if patient.months is None:
        return row | {"outcome": f"class{patient.label}"}
    return row | {"months": patient.months, "died": patient.label}
