"""Two usual models for bags of features. Each trains on a cohort, and returns its outputs for other bags."""

from collections.abc import Callable, Iterable

import torch
from torch import Tensor, nn

from cohort import Cohort

Model = Callable[[Cohort, list[Tensor]], Tensor]

PENALTIES = (10, 3, 1, 0.3, 0.1, 0.03, 0.01, 0.003, 0.001)
WIDTH = 128
EPOCHS = 20
BATCH = 32


def cross_validate(model: Model, cohort: Cohort, folds: Iterable[tuple[Tensor, Tensor]]) -> float:
    """Returns the measure over all patients, each predicted by a model that has not seen that patient."""
    outputs = torch.empty(len(cohort.bags), cohort.outputs)
    for training, test in folds:
        outputs[test] = model(cohort.select(training), cohort.select(test).bags)
    return cohort.measure(outputs)


def fit_scaler(features: Tensor) -> Callable[[Tensor], Tensor]:
    mean = features.mean(0)
    deviation = features.std(0).clamp(min=1e-6)
    return lambda values: (values - mean) / deviation


def average_tiles(bags: list[Tensor]) -> Tensor:
    return torch.stack([bag.mean(0) for bag in bags])


def fit_linear(features: Tensor, cohort: Cohort, penalty: float) -> nn.Linear:
    # The search sees each weight in a unit that evens out the curvature, about a tenth of the variance plus the penalty.
    units = (features.var(0) + 10 * penalty).rsqrt()
    evened = features * units
    layer = nn.Linear(features.shape[1], cohort.outputs, bias=cohort.times is None)
    nn.init.zeros_(layer.weight)
    optimiser = torch.optim.LBFGS(layer.parameters(), max_iter=200, history_size=10, tolerance_change=1e-7, line_search_fn="strong_wolfe")

    def evaluate() -> Tensor:
        optimiser.zero_grad()
        loss = cohort.loss(layer(evened)) + penalty / 2 * (layer.weight * units).square().sum()
        loss.backward()
        return loss.detach()

    optimiser.step(evaluate)
    layer.requires_grad_(False).weight.mul_(units)
    return layer


def ridge(training: Cohort, bags: list[Tensor]) -> Tensor:
    """A logistic or Cox regression on each feature's mean. Cross-validation within the training patients chooses its penalty."""
    means = average_tiles(training.bags)
    scale = fit_scaler(means)

    # Turning the features to their principal axes leaves the penalty as it is, and lets a fit converge sooner.
    axes = torch.linalg.svd(scale(means), full_matrices=False).Vh.T
    features = scale(means) @ axes
    losses = torch.zeros(len(PENALTIES))
    for fitted, held_out in training.draw_folds():
        for index, penalty in enumerate(PENALTIES):
            layer = fit_linear(features[fitted], training.select(fitted), penalty)
            losses[index] += training.select(held_out).loss(layer(features[held_out]))
    layer = fit_linear(features, training, PENALTIES[int(losses.argmin())])
    return layer(scale(average_tiles(bags)) @ axes)


class GatedAttention(nn.Module):
    """Pools tiles by gated attention (Ilse et al. 2018)."""

    def __init__(self, features: int, outputs: int) -> None:
        super().__init__()
        self.embed = nn.Sequential(nn.Linear(features, WIDTH), nn.ReLU(), nn.Dropout(0.25))
        self.content = nn.Linear(WIDTH, WIDTH // 2)
        self.gate = nn.Linear(WIDTH, WIDTH // 2)
        self.score = nn.Linear(WIDTH // 2, 1)
        self.head = nn.Linear(WIDTH, outputs)

    def forward(self, bags: list[Tensor]) -> Tensor:
        tiles = self.embed(torch.cat(bags))
        scores = self.score(self.content(tiles).tanh() * self.gate(tiles).sigmoid())[:, 0]
        sizes = [len(bag) for bag in bags]
        pooled = [score.softmax(0) @ bag for score, bag in zip(scores.split(sizes), tiles.split(sizes), strict=True)]
        return self.head(torch.stack(pooled))


def attention(training: Cohort, bags: list[Tensor]) -> Tensor:
    """An attention network, trained by AdamW with a learning rate that falls along a cosine."""
    scale = fit_scaler(torch.cat(training.bags))
    scaled = Cohort([scale(bag) for bag in training.bags], training.labels, training.times)
    network = GatedAttention(bags[0].shape[1], training.outputs)
    optimiser = torch.optim.AdamW(network.parameters(), lr=5e-4)
    schedule = torch.optim.lr_scheduler.CosineAnnealingLR(optimiser, EPOCHS)
    for _ in range(EPOCHS):
        for rows in torch.randperm(len(scaled.bags)).split(BATCH):
            batch = scaled.select(rows)
            optimiser.zero_grad()
            batch.loss(network(batch.bags)).backward()
            optimiser.step()
        schedule.step()

    network.eval().requires_grad_(False)
    outputs = network([scale(bag) for bag in bags])
    if training.times is None:
        return outputs
    # Cox's loss leaves the level of the risks open. Centring makes those of different folds comparable.
    return outputs - network(scaled.bags).mean()
