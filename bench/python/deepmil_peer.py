"""Trains DeepMIL by FedAvg on one thread, and prints its test AUC. It is the peer of `bench real-size`, and reads that benchmark's data."""

import argparse
import copy
import csv
from pathlib import Path

import h5py
import numpy as np
import torch
from torch import Tensor, nn

from cohort import Cohort

WIDTH = 128
BATCH = 16
TEST_SHARE = 0.3


class DeepMil(nn.Module):
    """Pools tiles by gated attention (Ilse et al. 2018). All bags of a batch have the same number of tiles."""

    def __init__(self, features: int) -> None:
        super().__init__()
        self.embed = nn.Linear(features, WIDTH)
        self.content = nn.Linear(WIDTH, WIDTH)
        self.gate = nn.Linear(WIDTH, WIDTH)
        self.score = nn.Linear(WIDTH, 1)
        self.head = nn.Sequential(nn.Linear(WIDTH, WIDTH), nn.ReLU(), nn.Linear(WIDTH, WIDTH // 2), nn.ReLU(), nn.Linear(WIDTH // 2, 2))

    def forward(self, bags: Tensor) -> Tensor:
        tiles = self.embed(bags.float())
        attention = self.score(self.content(tiles).tanh() * self.gate(tiles).sigmoid()).softmax(1)
        pooled = attention.transpose(1, 2) @ tiles
        return self.head(pooled[:, 0])


class Hospital:
    """Has its own patients, its own copy of the network, and an optimiser that keeps its state between rounds."""

    def __init__(self, patients: Cohort, network: DeepMil) -> None:
        rows = torch.randperm(len(patients.bags))
        tested = round(TEST_SHARE * len(rows))
        self.test = patients.select(rows[:tested])
        self.training = patients.select(rows[tested:])
        self.network = copy.deepcopy(network)
        self.optimiser = torch.optim.Adam(self.network.parameters(), lr=0.001)

    def train(self, shared: DeepMil, steps: int, tiles: int) -> dict[str, Tensor]:
        self.network.load_state_dict(shared.state_dict())
        for _ in range(steps):
            batch = self.training.select(torch.randperm(len(self.training.bags))[:BATCH])
            count = min(tiles, *(len(bag) for bag in batch.bags))
            drawn = torch.stack([bag.index_select(0, torch.randperm(len(bag))[:count]) for bag in batch.bags])
            self.optimiser.zero_grad()
            batch.loss(self.network(drawn)).backward()
            self.optimiser.step()
        return self.network.state_dict()


def read_bag(file: Path) -> Tensor:
    with h5py.File(file) as bag:
        return torch.from_numpy(np.asarray(bag["features"]))


def read_patients(table: Path) -> Cohort:
    rows = list(csv.DictReader(table.read_text(encoding="utf-8").splitlines()))
    bags = [read_bag(table.parent / "bags" / f"{row['patient_id']}.h5") for row in rows]
    return Cohort(bags, torch.tensor([row["response"] == "yes" for row in rows]).long())


def train_and_test(cohorts: list[Cohort], rounds: int, steps: int, tiles: int) -> float:
    network = DeepMil(cohorts[0].bags[0].shape[1])
    hospitals = [Hospital(cohort, network) for cohort in cohorts]
    sizes = torch.tensor([len(hospital.training.bags) for hospital in hospitals])
    shares = sizes / sizes.sum()
    for _ in range(rounds):
        trained = [hospital.train(network, steps, tiles) for hospital in hospitals]
        # FedAvg weighs each hospital by its share of the training patients.
        network.load_state_dict({name: torch.stack([own[name] for own in trained], dim=-1) @ shares for name in trained[0]})

    network.requires_grad_(False)
    bags = [bag for hospital in hospitals for bag in hospital.test.bags]
    test = Cohort(bags, torch.cat([hospital.test.labels for hospital in hospitals]))
    return test.measure(torch.cat([network(bag[None]) for bag in bags]))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder that `bench real-size --out` has written")
    for name in ("rounds", "steps", "tiles", "seed"):
        parser.add_argument(name, type=int)
    arguments = parser.parse_args()
    torch.set_num_threads(1)
    torch.manual_seed(arguments.seed)
    cohorts = [read_patients(table) for table in sorted(arguments.folder.glob("*/clinical.csv"))]
    if not cohorts:
        parser.error(f"{arguments.folder} has no hospitals. Write them with: ./lamella bench real-size --repeats 0 --out FOLDER")
    print(train_and_test(cohorts, arguments.rounds, arguments.steps, arguments.tiles))


if __name__ == "__main__":
    main()
