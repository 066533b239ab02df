"""Cross-validates two PyTorch models on the TCGA studies, with all patients in one place, and prints a table in Markdown."""

import argparse
import csv
import json
import statistics
import sys
from dataclasses import dataclass
from pathlib import Path

import torch
from torch import Tensor

import models
from cohort import Cohort

SEEDS = (1, 2, 3)


@dataclass(frozen=True)
class Study:
    table: str
    column: str
    values: tuple[str, ...]  # the classes; for survival, the patients to include
    is_survival: bool = False


STUDIES = {
    "tcga-breast": Study("breast/clinical.csv", "oncotree_code", ("IDC", "ILC")),
    "tcga-tp53": Study("breast/tp53.csv", "tp53", ("wild type", "mutated")),
    "tcga-kidney": Study("kidney/clinical.csv", "oncotree_code", ("CCRCC", "CHRCC", "PRCC")),
    "tcga-survival": Study("kidney/clinical.csv", "oncotree_code", ("CCRCC",), is_survival=True),
}


def read_bag(folder: Path, slides: list[dict[str, str]]) -> Tensor:
    files = [(folder / slide["slide_id"]).with_suffix(".pt") for slide in slides]
    return torch.cat([torch.load(file, map_location="cpu", weights_only=True) for file in files]).detach().float()


def read_cohort(folder: Path, study: Study) -> Cohort:
    """Reads a study's patients. All slides of a patient form one bag."""
    table = folder / study.table
    patients: dict[str, list[dict[str, str]]] = {}
    for slide in csv.DictReader(table.read_text(encoding="utf-8").splitlines()):
        if study.is_survival and "" in (slide["survival_months"], slide["censorship"]):
            continue
        if slide[study.column] in study.values:
            patients.setdefault(slide["case_id"], []).append(slide)

    bags = [read_bag(table.parent / "pt_files", slides) for slides in patients.values()]
    firsts = [slides[0] for slides in patients.values()]
    if not study.is_survival:
        return Cohort(bags, torch.tensor([study.values.index(slide[study.column]) for slide in firsts]))
    events = torch.tensor([float(slide["censorship"]) == 0 for slide in firsts]).long()
    return Cohort(bags, events, torch.tensor([float(slide["survival_months"]) for slide in firsts]))


def measure(model: models.Model, cohort: Cohort) -> list[float]:
    """Returns the measure for each seed. A seed gives both models the same folds."""
    figures = []
    for seed in SEEDS:
        torch.manual_seed(seed)
        figures.append(models.cross_validate(model, cohort, cohort.draw_folds()))
    return figures


def describe(figures: list[float]) -> str:
    return f"{statistics.mean(figures):.3f} ({min(figures):.3f} to {max(figures):.3f})"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder that prepare_tcga.py has written")
    parser.add_argument("--study", choices=STUDIES, action="append", help="run only this study")
    parser.add_argument("--json", type=Path, help="also write the means to this file, as the rows of a benchmark")
    arguments = parser.parse_args()
    torch.set_num_threads(1)
    try:
        cohorts = {name: read_cohort(arguments.folder, STUDIES[name]) for name in arguments.study or STUDIES}
    except FileNotFoundError as error:
        sys.exit(f"File not found: {error.filename}. Prepare the studies as in docs/guides/researcher/tcga.md.")

    print("| study | patients | ridge regression | attention network |\n|---|---|---|---|")
    means: dict[str, float] = {}
    for name, cohort in cohorts.items():
        ridge = measure(models.ridge, cohort)
        attention = measure(models.attention, cohort)
        print(f"| `{name}` | {len(cohort.bags)} | {describe(ridge)} | {describe(attention)} |", flush=True)
        means[f"{name}/ridge"] = statistics.mean(ridge)
        means[f"{name}/attention"] = statistics.mean(attention)
    if arguments.json:
        rows = [{"name": name, "value": mean, "unit": "", "met": True} for name, mean in means.items()]
        arguments.json.write_text(json.dumps(rows), encoding="utf-8")


if __name__ == "__main__":
    main()
