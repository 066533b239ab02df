"""Runs the small studies of one half of TCGA's hospitals, and exits with 1 if a target is missed."""

from __future__ import annotations

import argparse
import json
import statistics
import sys
from pathlib import Path

import torch

from small_studies.draws import CONTROLS, HALVES, QUESTIONS, draw_study
from small_studies.runs import Figures, Study
from small_studies.summary import Line, summarise

SEEDS = (1, 2, 3)
STUDIES_OF_KIND = dict.fromkeys(QUESTIONS, 2) | dict.fromkeys(CONTROLS, 3)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="bench/python/run.sh -m small_studies", description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder that prepare_tcga.py has written")
    parser.add_argument("half", choices=HALVES, help="choose settings only on the first")
    parser.add_argument("--out", type=Path, required=True, help="the folder for the studies; the same folder resumes")
    parser.add_argument("--program", type=Path, default=Path("lamella"), help="Lamella's launcher, such as that of another release")
    arguments = parser.parse_args()
    for question in QUESTIONS.values():
        if not (arguments.folder / question.table).exists():
            parser.error(f"{arguments.folder} lacks {question.table}. Prepare the studies as in docs/guides/researcher/tcga.md.")
    return arguments


def measure(arguments: argparse.Namespace, kind: str, number: int) -> Figures:
    name = f"{kind}-{number}"
    patients = draw_study(arguments.folder, arguments.half, kind, number)
    study = Study(patients, arguments.out / arguments.half / name, arguments.program.absolute())
    seeds = [study.measure(seed, has_baselines=kind in QUESTIONS) for seed in SEEDS]
    means = {model: statistics.mean(figures[model] for figures in seeds) for model in seeds[0]}
    print(f"{name:18} {len(patients)} patients", *(f"{model} {mean:.3f}" for model, mean in means.items()), sep="  ", flush=True)
    return means


def write_rows(lines: list[Line], file: Path) -> None:
    """Writes the rows from which 'bench results' fills its tables."""
    means = [{"name": line.name, "value": line.mean, "unit": "", "met": line.is_met} for line in lines]
    errors = [{"name": f"{line.name}/SE", "value": line.error, "unit": "", "met": True} for line in lines]
    file.write_text(json.dumps(means + errors), encoding="utf-8")


def main() -> None:
    arguments = parse_arguments()
    torch.set_num_threads(1)
    studies = {kind: [measure(arguments, kind, index + 1) for index in range(count)] for kind, count in STUDIES_OF_KIND.items()}
    lines = summarise(studies)
    print("", *(line.describe() for line in lines), sep="\n")
    write_rows(lines, arguments.out / f"{arguments.half}.figures")
    sys.exit(0 if all(line.is_met for line in lines) else 1)


if __name__ == "__main__":
    main()
