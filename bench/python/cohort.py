"""The patients of a study, with the loss and the measure that suit their outcome."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import torch
from torch import Tensor

import metrics

FOLDS = 5


@dataclass(frozen=True)
class Cohort:
    bags: list[Tensor]  # for each patient, tiles by features
    labels: Tensor  # the class; for survival, 1 for an event and 0 for censoring
    times: Tensor | None = None  # only for survival

    @property
    def outputs(self) -> int:
        return int(self.labels.max()) + 1 if self.times is None else 1

    def select(self, rows: Tensor) -> Cohort:
        times = None if self.times is None else self.times[rows]
        return Cohort([self.bags[row] for row in rows.tolist()], self.labels[rows], times)

    def draw_folds(self) -> Iterator[tuple[Tensor, Tensor]]:
        """Yields the training rows and the test rows of each fold. Each label is spread evenly over the folds."""
        shuffled = torch.randperm(len(self.bags))
        rows = shuffled[self.labels[shuffled].argsort(stable=True)]
        folds = torch.arange(len(rows)) % FOLDS
        for fold in range(FOLDS):
            yield rows[folds != fold], rows[folds == fold]

    def loss(self, outputs: Tensor) -> Tensor:
        """Returns the cross-entropy, or Cox's negative log partial likelihood with Breslow's ties, per patient."""
        if self.times is None:
            return torch.nn.functional.cross_entropy(outputs, self.labels)
        risks = outputs[:, 0]
        negated_times, latest_first = (-self.times).sort()
        at_risk = torch.searchsorted(negated_times, -self.times, right=True)
        log_risk_sums = risks[latest_first].logcumsumexp(0)[at_risk - 1]
        return (self.labels * (log_risk_sums - risks)).mean()

    def measure(self, outputs: Tensor) -> float:
        if self.times is None:
            return metrics.auc(outputs.double().softmax(1), self.labels)
        return metrics.c_index(outputs[:, 0], self.labels, self.times)
