"""Summarises the studies, and compares them with the targets."""

from __future__ import annotations

import math
import statistics
from dataclasses import dataclass

from small_studies.draws import QUESTIONS
from small_studies.runs import CALIBRATED_MODELS, Figures

# A shuffled study's AUC has a standard deviation of about 0.07. This is two standard errors of the mean of three.
CHANCE_MARGIN = 0.08

# The regression hardly sees one region, so the primary model, which is half regression, has a lower target than its network.
MIN_PLANTED = {"primary": 0.95, "network": 0.97}


@dataclass(frozen=True)
class Line:
    name: str
    values: list[float]  # one for each study
    low: float = -math.inf
    high: float = math.inf

    @property
    def mean(self) -> float:
        return statistics.mean(self.values)

    @property
    def error(self) -> float | None:
        """Returns the standard error over the studies. They share patients, so it understates that for other hospitals."""
        if len(self.values) < 2:
            return None
        return statistics.stdev(self.values) / math.sqrt(len(self.values))

    @property
    def is_met(self) -> bool:
        return self.low <= self.mean <= self.high

    def describe(self) -> str:
        error = "" if self.error is None else f"SE {self.error:.3f}"
        text = f"{self.name:42} {self.mean:6.3f}  {error:8}"
        if math.isinf(self.low):
            return text
        target = f"at least {self.low}" if math.isinf(self.high) else f"{self.low:.2f} to {self.high:.2f}"
        return f"{text}  target: {target}, {'met' if self.is_met else 'MISSED'}"


def summarise(studies: dict[str, list[Figures]]) -> list[Line]:
    """Takes the studies of each kind, each averaged over its seeds."""
    real = [study for kind in QUESTIONS for study in studies[kind]]
    network_gains = subtract(real, "network", "ridge")
    lines = [Line(model, [study[model] for study in real]) for model in real[0] if "," not in model]
    lines += [
        Line("primary minus ridge", subtract(real, "primary", "ridge"), low=-0.005),
        Line("primary minus network", subtract(real, "primary", "network")),
        Line("regression minus ridge", subtract(real, "regression", "ridge")),
        Line("network minus ridge", network_gains, low=-0.015),
        Line("network minus ridge, worst study", [min(network_gains)], low=-0.08),
        Line("network minus pytorch", subtract(real, "network", "pytorch")),
    ]
    for model in CALIBRATED_MODELS:
        slope = statistics.median(study[f"{model}, slope"] for study in real)
        brier = f"{model}, Brier score"
        lines += [Line(f"{model}, median slope", [slope]), Line(brier, [study[brier] for study in real if brier in study])]
    for model, least in MIN_PLANTED.items():
        lines += [
            Line(f"planted, {model}", [study[model] for study in studies["planted"]], low=least),
            Line(f"useless, {model} minus clinical", subtract(studies["useless"], model, "clinical"), low=-0.015),
            Line(f"shuffled, {model}", [study[model] for study in studies["shuffled"]], 0.5 - CHANCE_MARGIN, 0.5 + CHANCE_MARGIN),
        ]
    return lines


def subtract(studies: list[Figures], model: str, baseline: str) -> list[float]:
    return [study[model] - study[baseline] for study in studies]
