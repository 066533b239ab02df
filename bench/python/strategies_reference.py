"""Trains a Cox model on made-up hospitals with six federated strategies, in float64. Prints test/references/strategies.json.

A patient is a row of covariates, event and time. The model's bias is left out, because Cox's loss does not depend on it.
"""

import json
import math
import random
from dataclasses import dataclass
from typing import Any

import torch
from torch import Tensor

import metrics

ROUNDS = 5
ROUND_STEPS = 4
BATCH = 8
EFFECTS = (1.0, -0.7, 0.4, 0.0)

ADAPTIVE = {"learning_rate": 0.1, "server_learning_rate": 0.2, "beta1": 0.9, "beta2": 0.95, "tau": 1e-3}
STRATEGIES = {
    "FedAvg": {"learning_rate": 0.1},
    "FedProx": {"learning_rate": 0.1, "mu": 0.5},
    "Scaffold": {"learning_rate": 0.1, "server_learning_rate": 0.8},
    "FedAdagrad": ADAPTIVE,
    "FedAdam": ADAPTIVE,
    "FedYogi": ADAPTIVE,
}


@dataclass(frozen=True)
class Hospital:
    patients: Tensor
    batches: list[list[int]]  # the rows of each step of all rounds

    @property
    def round_steps(self) -> int:
        return len(self.batches) // ROUNDS


def cox_gradient(weights: Tensor, patients: Tensor) -> Tensor:
    """Returns the gradient of the negative log partial likelihood within a batch, per patient."""
    variables = weights.clone().requires_grad_()
    latest_first = patients[patients[:, -1].argsort(descending=True, stable=True)]
    risks = latest_first[:, :-2] @ variables
    loss = (latest_first[:, -2] * (risks.logcumsumexp(0) - risks)).mean()
    return torch.autograd.grad(loss, variables)[0]


def train_locally(hospital: Hospital, round_index: int, start: Tensor, correction: Tensor, settings: dict[str, float]) -> Tensor:
    """Returns how one round of SGD changes the weights."""
    change = torch.zeros_like(start)
    first = round_index * hospital.round_steps
    for rows in hospital.batches[first : first + hospital.round_steps]:
        proximal = settings.get("mu", 0) * change  # FedProx (Li et al. 2020)
        gradient = cox_gradient(start + change, hospital.patients[rows])
        change = change - settings["learning_rate"] * (gradient + proximal + correction)
    return change


def update_second_moment(strategy: str, moment: Tensor, squared: Tensor, beta2: float) -> Tensor:
    """Follows Algorithm 2 of Reddi et al. 2021."""
    if strategy == "FedAdagrad":
        return moment + squared
    if strategy == "FedAdam":
        return beta2 * moment + (1 - beta2) * squared
    return moment - (1 - beta2) * squared * (moment - squared).sign()


def train(strategy: str, settings: dict[str, float], hospitals: list[Hospital], weights: Tensor) -> list[Tensor]:
    """Returns the federated weights after each round."""
    sizes = torch.tensor([len(hospital.patients) for hospital in hospitals]).double()
    corrections = weights.new_zeros(len(hospitals), len(weights))
    first_moment = torch.zeros_like(weights)
    second_moment = torch.full_like(weights, settings.get("tau", 0) ** 2)
    rounds = []
    for index in range(ROUNDS):
        changes = torch.stack([train_locally(hospital, index, weights, corrections[i], settings) for i, hospital in enumerate(hospitals)])
        step = sizes @ changes / sizes.sum()
        if strategy == "Scaffold":
            # Option II of Karimireddy et al. 2020, written for the correction c - c_i.
            corrections += (changes - step) / (hospitals[0].round_steps * settings["learning_rate"])
        if "tau" in settings:
            first_moment = settings["beta1"] * first_moment + (1 - settings["beta1"]) * step
            second_moment = update_second_moment(strategy, second_moment, step.square(), settings["beta2"])
            step = first_moment / (second_moment.sqrt() + settings["tau"])
        weights = weights + settings.get("server_learning_rate", 1) * step
        rounds.append(weights)
    return rounds


def make_patients(chance: random.Random, count: int, spread: float) -> Tensor:
    rows = []
    for _ in range(count):
        covariates = [round(chance.uniform(-spread, spread), 2) for _ in EFFECTS]
        hazard = math.exp(sum(effect * value for effect, value in zip(EFFECTS, covariates, strict=True)))
        had_event = chance.random() < 0.7
        rows.append([*covariates, had_event, round(100 * chance.expovariate(hazard), 3)])
    return torch.tensor(rows, dtype=torch.float64)


def compute() -> dict[str, Any]:
    chance = random.Random(1)
    hospitals = []
    for count, spread in ((30, 1), (20, 2), (12, 3)):
        batches = [chance.sample(range(count), BATCH) for _ in range(ROUNDS * ROUND_STEPS)]
        hospitals.append(Hospital(make_patients(chance, count, spread), batches))
    test = make_patients(chance, 30, 2)
    initial = torch.full([len(EFFECTS)], 0.125).double()

    strategies = {}
    for name, settings in STRATEGIES.items():
        rounds = train(name, settings, hospitals, initial)
        strategies[name] = {
            "settings": settings,
            "rounds": [{"weight": weights.tolist(), "bias": 0} for weights in rounds],
            "pooled_test_cindex": metrics.c_index(test[:, :-2] @ rounds[-1], test[:, -2], test[:, -1]),
        }
    return {
        "hospitals": [hospital.patients.tolist() for hospital in hospitals],
        "batches": [hospital.batches for hospital in hospitals],
        "test": test.tolist(),
        "initial": {"weight": initial.tolist(), "bias": 0},
        "strategies": strategies,
    }


if __name__ == "__main__":
    print(json.dumps(compute()))
