"""Judges predicted probabilities and risks. It shares no code with Lamella."""

from __future__ import annotations

import statistics
from collections.abc import Callable

import torch

from cohort import Cohort

# Predictions that separate the classes have no finite slope. It is then given as this, which a median bears.
MAX_SLOPE = 10.0


def measure_brier(probabilities: torch.Tensor, labels: torch.Tensor) -> float:
    """Returns the mean squared error of the probabilities: of the second of two classes, or added up over more."""
    errors = (probabilities - torch.nn.functional.one_hot(labels, probabilities.shape[1])).square()
    return float(errors[:, 1].mean() if probabilities.shape[1] == 2 else errors.sum(1).mean())


def fit_class_slope(probabilities: torch.Tensor, labels: torch.Tensor) -> float:
    """Returns the mean calibration slope of each class against the others."""
    logits = probabilities.logit(eps=1e-6)
    return statistics.mean(fit_logistic(logits[:, column], labels == column) for column in range(logits.shape[1]))


def fit_logistic(logits: torch.Tensor, events: torch.Tensor) -> float:
    def loss(line: torch.Tensor) -> torch.Tensor:
        return torch.nn.functional.binary_cross_entropy_with_logits(line[0] * logits + line[1], events.double())

    return minimise(loss)


def fit_survival_slope(risks: torch.Tensor, cohort: Cohort) -> float:
    """Returns the coefficient of the predicted log-risk in Cox's regression, with Breslow's rule for ties."""
    assert cohort.times is not None
    has_left = cohort.times[None, :] < cohort.times[:, None]

    def loss(line: torch.Tensor) -> torch.Tensor:
        scaled = line[0] * risks
        at_risk = scaled[None, :].masked_fill(has_left, -torch.inf).logsumexp(1)
        return (at_risk - scaled)[cohort.labels == 1].mean()

    return minimise(loss)


def minimise(loss: Callable[[torch.Tensor], torch.Tensor]) -> float:
    """Returns the slope of the line, slope and intercept, with the lowest loss."""
    line = torch.tensor([1.0, 0.0], dtype=torch.float64, requires_grad=True)
    optimiser = torch.optim.LBFGS([line], max_iter=100, line_search_fn="strong_wolfe")

    def evaluate() -> torch.Tensor:
        optimiser.zero_grad()
        value = loss(line)
        value.backward()
        return value

    optimiser.step(evaluate)
    return min(float(line.detach()[0]), MAX_SLOPE)
