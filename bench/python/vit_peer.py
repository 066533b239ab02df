"""Encodes random tiles with a vision transformer of timm, in float32, and prints its tiles a second. It is the peer of `bench vit`."""

import argparse
import json
import os
import time
from pathlib import Path

import timm
import torch

BATCH = 4
TILE_SIDE = 224


def load_model(folder: Path) -> torch.nn.Module:
    config = json.loads((folder / "config.json").read_text(encoding="utf-8"))
    return timm.create_model(config["architecture"], num_classes=0, checkpoint_path=str(folder / "model.safetensors")).eval()


@torch.inference_mode()
def measure_rate(model: torch.nn.Module, tiles: int) -> float:
    batches = torch.randn(tiles, 3, TILE_SIDE, TILE_SIDE).split(BATCH)
    # The first batch prepares the kernels, so it is not timed.
    model(batches[0])
    start = time.perf_counter()
    for batch in batches:
        model(batch)
    return tiles / (time.perf_counter() - start)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder with config.json and model.safetensors")
    parser.add_argument("tiles", type=int)
    arguments = parser.parse_args()
    torch.set_num_threads(len(os.sched_getaffinity(0)))
    print(measure_rate(load_model(arguments.folder), arguments.tiles))


if __name__ == "__main__":
    main()
