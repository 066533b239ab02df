"""Imitates TF32 in every product of DINOv2-S, and measures what that changes on the tiles of PatchCamelyon."""

import argparse
import csv
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import timm
import torch
from PIL import Image
from safetensors.torch import load_file
from torch.overrides import TorchFunctionMode

SIDE = 224
BATCH = 8
FOLDS = 5
MEAN = torch.tensor([0.485, 0.456, 0.406]).view(3, 1, 1)
DEVIATION = torch.tensor([0.229, 0.224, 0.225]).view(3, 1, 1)

# The lowest mean centred cosine with which Lamella uses TF32.
LIMIT = 0.9999

# Parts of the tensors' names in transformers, and in timm.
NAMES = {
    "embeddings.position_embeddings": "pos_embed",
    "embeddings.patch_embeddings.projection": "patch_embed.proj",
    "embeddings.": "",
    "encoder.layer": "blocks",
    "attention.output.dense": "attn.proj",
    "layer_scale1.lambda1": "ls1.gamma",
    "layer_scale2.lambda1": "ls2.gamma",
    "layernorm": "norm",
}


def round_to_tf32(values: torch.Tensor) -> torch.Tensor:
    """Keeps the first 10 of the 23 bits of the mantissa, rounded to the nearest."""
    bits = values.contiguous().view(torch.int32)
    return ((bits + 0x1000) & ~0x1FFF).view(torch.float32)


class Tf32(TorchFunctionMode):
    """Rounds both factors of each product, as tensor cores do. The sums stay in float32."""

    def __torch_function__(
        self,
        function: Callable[..., object],
        types: object,
        args: tuple[Any, ...] = (),
        kwargs: dict[str, Any] | None = None,
    ) -> object:
        if function.__name__ in ("linear", "conv2d", "matmul", "__matmul__"):
            args = (round_to_tf32(args[0]), round_to_tf32(args[1]), *args[2:])
        return function(*args, **(kwargs or {}))


def load_model(folder: Path) -> torch.nn.Module:
    published = load_file(folder / "model.safetensors")
    weights = {}
    for name, tensor in published.items():
        if "query" in name:
            parts = [published[name.replace("query", part)] for part in ("query", "key", "value")]
            tensor = torch.cat(parts)
            name = name.replace("attention.attention.query", "attn.qkv")
        elif "attention.attention" in name or "mask_token" in name:
            continue
        for theirs, ours in NAMES.items():
            name = name.replace(theirs, ours)
        weights[name] = tensor

    model = timm.create_model("vit_small_patch14_dinov2", num_classes=0, dynamic_img_size=True).eval()
    model.load_state_dict(weights)

    # The fused attention would hide its products.
    for block in model.get_submodule("blocks").children():
        block.get_submodule("attn").fused_attn = False  # type: ignore[assignment]
    return model


def read_tile(file: Path) -> torch.Tensor:
    picture = Image.open(file).convert("RGB").resize((SIDE, SIDE), Image.Resampling.BICUBIC)
    return (torch.from_numpy(np.array(picture)).permute(2, 0, 1) / 255 - MEAN) / DEVIATION


@torch.inference_mode()
def encode(model: torch.nn.Module, files: list[Path]) -> np.ndarray:
    batches = [files[first : first + BATCH] for first in range(0, len(files), BATCH)]
    return torch.cat([model(torch.stack([read_tile(file) for file in batch])) for batch in batches]).double().numpy()


def centred_cosines(rounded: np.ndarray, exact: np.ndarray) -> np.ndarray:
    first = rounded - exact.mean(axis=0)
    second = exact - exact.mean(axis=0)
    return (first * second).sum(axis=1) / np.linalg.norm(first, axis=1) / np.linalg.norm(second, axis=1)


def cross_validate(training: np.ndarray, tested: np.ndarray, labels: np.ndarray, penalty: float) -> float:
    """Gets the AUC of a ridge regression that learns from one kind of features, and is tested on another."""
    scores = np.zeros(len(labels))
    folds = np.arange(len(labels)) % FOLDS
    for fold in range(FOLDS):
        known = training[folds != fold]
        mean, deviation = known.mean(axis=0), known.std(axis=0)
        scaled = (known - mean) / deviation
        targets = labels[folds != fold] - labels.mean()
        weights = np.linalg.solve(scaled.T @ scaled + penalty * np.eye(scaled.shape[1]), scaled.T @ targets)
        scores[folds == fold] = (tested[folds == fold] - mean) / deviation @ weights
    return float((scores[labels == 1][:, None] > scores[labels == 0]).mean())


def report(name: str, rounded: np.ndarray, exact: np.ndarray, labels: np.ndarray) -> None:
    cosines = centred_cosines(rounded, exact)
    distances = np.linalg.norm(rounded - exact, axis=1) / np.linalg.norm(exact, axis=1)
    changes = [
        abs(cross_validate(training, tested, labels, penalty) - cross_validate(exact, exact, labels, penalty))
        for training, tested in ((rounded, rounded), (exact, rounded), (rounded, exact))
        for penalty in (10, 100, 1000)
    ]
    print(f"{name}: mean centred cosine {cosines.mean():.7f}, lowest {cosines.min():.7f}")
    print(f"  largest relative error {distances.max():.4f}, largest change of an AUC {max(changes):.5f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("data", type=Path, help="the folder with dinov2-small and pcam")
    data = parser.parse_args().data
    with (data / "pcam" / "labels.csv").open(encoding="utf-8") as table:
        rows = list(csv.DictReader(table))
    files = [data / "pcam" / row["file"] for row in rows]
    labels = np.array([int(row["label"]) for row in rows])

    model = load_model(data / "dinov2-small")
    exact = encode(model, files)
    with Tf32():
        rounded = encode(model, files)
    print(f"AUC in float32: {cross_validate(exact, exact, labels, penalty=100):.4f}")
    report("TF32", rounded, exact, labels)

    # For small errors, one minus the cosine grows with their square.
    factor = np.sqrt((1 - LIMIT) / (1 - centred_cosines(rounded, exact).mean()))
    report("its errors, enlarged to the limit", exact + factor * (rounded - exact), exact, labels)


if __name__ == "__main__":
    main()
