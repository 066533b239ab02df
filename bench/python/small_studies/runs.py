"""Measures one study under one seed. Lamella runs first, and the baselines take its folds."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import torch

import models
from cohort import FOLDS, Cohort
from small_studies import calibration, files
from small_studies.draws import Patient, read_rows

# The name of each model here, and in Lamella's draft. The primary model is the mean of a network and the regression.
LAMELLA_MODELS = {"clinical": "clinical", "regression": "regression", "primary": "network"}
CALIBRATED_MODELS = ("regression", "primary")
BASELINES = {"ridge": models.ridge, "pytorch": models.attention}

# A written probability can be rounded to 0, which has no logarithm.
MIN_PROBABILITY = 1e-12

# The AUC or C-index of each model under its name, and such figures as "primary, slope".
Figures = dict[str, float]


class Study:
    def __init__(self, patients: list[Patient], folder: Path, program: Path) -> None:
        self.patients = patients
        self.folder = folder
        self.program = program
        self.protocol = folder / "study.yaml"
        self.cohort = files.build_cohort(patients)

    def measure(self, seed: int, has_baselines: bool) -> Figures:
        """Returns the figures, and keeps them, so that an interrupted benchmark resumes."""
        kept = self.folder / f"seed-{seed}.json"
        if kept.exists():
            return json.loads(kept.read_text())

        results = self.simulate(seed)
        predictions = {model: self.read_predictions(results, drafted, seed) for model, drafted in LAMELLA_MODELS.items()}
        if json.loads((results / "findings.json").read_text())["model"] != LAMELLA_MODELS["primary"]:
            sys.exit(f"{self.folder.name} has another primary model than its draft.")

        outputs = {model: read_outputs(self.cohort, rows) for model, rows in predictions.items()}
        outputs["network"] = 2 * outputs["primary"] - outputs["regression"]
        figures = {model: self.cohort.measure(values) for model, values in outputs.items()}
        if has_baselines:
            for model in CALIBRATED_MODELS:
                figures |= {f"{model}, {name}": value for name, value in judge_calibration(self.cohort, predictions[model]).items()}
            figures |= self.measure_baselines([int(row["fold"]) for row in predictions["primary"]], seed)
        kept.write_text(json.dumps(figures))
        return figures

    def measure_baselines(self, fold_numbers: list[int], seed: int) -> Figures:
        numbers = torch.tensor(fold_numbers)
        rows = torch.arange(len(numbers))
        folds = [(rows[numbers != fold], rows[numbers == fold]) for fold in range(FOLDS)]
        torch.manual_seed(seed)
        return {name: models.cross_validate(model, self.cohort, folds) for name, model in BASELINES.items()}

    def simulate(self, seed: int) -> Path:
        if not self.protocol.exists():
            self.draft()
        results = self.folder / f"seed-{seed}"
        settings = ["title=A small study", "question=Do slides predict?", "baselines={local: false, ensemble: false, pooled: false}"]
        self.run("simulate", self.protocol, "--data", self.folder, "--out", results, "--seed", str(seed), "--set", *settings)
        return results

    def draft(self) -> None:
        files.write_study(self.patients, self.folder)
        inputs = ["--table", self.folder / files.TABLE, "--bags", self.folder / files.BAGS, "--encoder", "hipt-vit4k"]
        predictors = ["--predictors", *(self.patients[0].predictors or ["none"])]
        self.run("study", "new", *inputs, "--site", "hospital", *self.name_outcome(), *predictors, "--out", self.protocol)

    def name_outcome(self) -> list[str]:
        if self.cohort.times is not None:
            return ["--time", "months", "--event", "died"]
        if self.cohort.outputs == 2:
            return ["--outcome", "outcome", "--positive", "class1"]
        return ["--outcome", "outcome"]

    def run(self, *arguments: str | Path) -> None:
        ended = subprocess.run([self.program, *arguments], capture_output=True, text=True, check=False)
        if ended.returncode != 0:
            sys.exit(f"{self.folder.name} failed:\n{ended.stdout}{ended.stderr}")

    def read_predictions(self, results: Path, model: str, seed: int) -> list[dict[str, str]]:
        """Returns the cross-validated row of each drawn patient. It fails if Lamella has left one out."""
        rows = read_rows(results / "by-model" / model / "predictions" / f"federated-{model}-seed{seed}.csv")
        tested = {row["id"]: row for row in rows if row["split"] == "test"}
        return [tested[patient.name] for patient in self.patients]


def read_outputs(cohort: Cohort, rows: list[dict[str, str]]) -> torch.Tensor:
    """Returns the linear scores: log hazards, or logits up to a constant for each patient."""
    if cohort.times is not None:
        return read_scores(rows)
    return read_probabilities(rows).clamp(min=MIN_PROBABILITY).log()


def judge_calibration(cohort: Cohort, rows: list[dict[str, str]]) -> Figures:
    if cohort.times is not None:
        return {"slope": calibration.fit_survival_slope(read_scores(rows)[:, 0], cohort)}

    probabilities = read_probabilities(rows)
    return {
        "slope": calibration.fit_class_slope(probabilities, cohort.labels),
        "Brier score": calibration.measure_brier(probabilities, cohort.labels),
    }


def read_scores(rows: list[dict[str, str]]) -> torch.Tensor:
    columns = [name for name in rows[0] if name.startswith("score")]
    return torch.tensor([[float(row[name]) for name in columns] for row in rows], dtype=torch.float64)


def read_probabilities(rows: list[dict[str, str]]) -> torch.Tensor:
    """Lamella writes probabilities, and of two classes only the second."""
    scores = read_scores(rows)
    return scores if scores.shape[1] > 1 else torch.cat([1 - scores, scores], 1)
