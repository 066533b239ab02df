"""Computes four published heads in float64, on weights and bags that formulas give. Prints test/references/heads.json."""

import json
import math
from collections.abc import Callable
from typing import Any

import torch
from torch import Tensor

EXTREMES = 10


class Layers:
    """Applies linear layers, and records them in the order of their use."""

    def __init__(self) -> None:
        self.described: list[dict[str, str | int]] = []
        self.parameters: dict[str, Tensor] = {}

    def apply(self, name: str, values: Tensor, outputs: int) -> Tensor:
        inputs = values.shape[-1]
        ordinal = len(self.described) + 1
        self.described.append({"name": name, "ordinal": ordinal, "in": inputs})
        weight = self.create(f"{name}.weight", outputs * inputs, ordinal, inputs)
        bias = self.create(f"{name}.bias", outputs, ordinal + 0.5, inputs)
        return values @ weight.view(outputs, inputs).T + bias

    def create(self, name: str, count: int, phase: float, inputs: int) -> Tensor:
        """Creates weights by the formula of the test class ReferenceCase."""
        values = (0.37 * torch.arange(count).double() + phase).sin() / (2 * math.sqrt(inputs))
        self.parameters[name] = values.requires_grad_()
        return values


def make_bag(tiles: int, dimension: int) -> Tensor:
    tile = torch.arange(tiles).double()[:, None]
    feature = torch.arange(dimension).double()
    return (0.01 * (tile + 1) * (feature + 1)).cos() + 0.1 * (tile + 0.3 * feature).sin()


def select_extremes(scores: Tensor) -> Tensor:
    falling = scores.sort(descending=True).values
    return torch.cat([falling[:EXTREMES], falling[-EXTREMES:]])


def deepmil(layers: Layers, bag: Tensor) -> tuple[Tensor, Tensor]:
    tiles = layers.apply("embed", bag, 128)
    content = layers.apply("attention.v", tiles, 128).tanh()
    gate = layers.apply("attention.u", tiles, 128).sigmoid()
    attention = layers.apply("attention.w", content * gate, 1)[:, 0].softmax(0)
    hidden = layers.apply("classifier1", attention @ tiles, 128).relu()
    hidden = layers.apply("classifier2", hidden, 64).relu()
    return layers.apply("head", hidden, 1), attention


def chowder(layers: Layers, bag: Tensor) -> tuple[Tensor, Tensor]:
    tiles = layers.apply("tile1", bag, 128).sigmoid()
    scores = layers.apply("tile2", tiles, 1)[:, 0]
    hidden = layers.apply("slide1", select_extremes(scores), 128).sigmoid()
    hidden = layers.apply("slide2", hidden, 64).sigmoid()
    return layers.apply("head", hidden, 1), scores


def weldon(layers: Layers, bag: Tensor) -> tuple[Tensor, Tensor]:
    scores = layers.apply("tile", bag, 1)[:, 0]
    return select_extremes(scores).mean(), scores


def meanpool(layers: Layers, bag: Tensor) -> tuple[Tensor, None]:
    return layers.apply("head", bag.mean(0), 1), None


def compute_case(head: Callable[[Layers, Tensor], tuple[Tensor, Tensor | None]], tiles: int, dimension: int, label: int) -> dict[str, Any]:
    layers = Layers()
    logit, scores = head(layers, make_bag(tiles, dimension))
    loss = torch.nn.functional.binary_cross_entropy_with_logits(logit, torch.full_like(logit, label))
    gradients = torch.autograd.grad(loss, list(layers.parameters.values()))
    case = {
        "head": head.__name__,
        "tiles": tiles,
        "dimension": dimension,
        "label": label,
        "layers": layers.described,
        "parameters": sum(len(gradient) for gradient in gradients),
        "logit": logit.item(),
        "loss": loss.item(),
        "gradient_norm": {name: gradient.norm().item() for name, gradient in zip(layers.parameters, gradients, strict=True)},
    }
    if scores is not None:
        case["tile_scores"] = scores[:8].tolist()
    return case


def compute() -> dict[str, Any]:
    cases = []
    counts = {}
    for head in (deepmil, chowder, weldon, meanpool):
        cases.append(compute_case(head, tiles=50, dimension=64, label=1))
        cases.append(compute_case(head, tiles=237, dimension=256, label=0))
        counts[head.__name__] = compute_case(head, tiles=50, dimension=2048, label=1)["parameters"]
    return {"cases": cases, "parameters_at_2048": counts}


if __name__ == "__main__":
    print(json.dumps(compute()))
