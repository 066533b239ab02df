"""Reads a bag's tiles as Python pipelines do, with OpenSlide and Pillow, and prints one figure.

It is the peer of `bench reading` and `bench overnight`. It finds no tissue and checks no tile.
Starting Python and loading the model are not timed.
"""

import argparse
import os
import time
from pathlib import Path
from typing import cast

import h5py
import numpy as np
import openslide
import timm
import torch
from PIL import Image

# A tile of 224 px at 0.5 um a pixel covers 448 px of a scan at 0.25.
READ_SIDE = 448
TILE_SIDE = 224
TRIAL_TILES = 48


class Tiles(torch.utils.data.Dataset[np.ndarray]):
    def __init__(self, slide: Path, places: np.ndarray) -> None:
        self.slide = openslide.OpenSlide(slide)
        self.places = places

    def __len__(self) -> int:
        return len(self.places)

    def __getitem__(self, index: int) -> np.ndarray:
        x, y = self.places[index]
        region = self.slide.read_region((int(x), int(y)), 0, (READ_SIDE, READ_SIDE))
        return np.array(region.convert("RGB").resize((TILE_SIDE, TILE_SIDE), Image.Resampling.BILINEAR))


def measure_reading(tiles: Tiles) -> float:
    """Measures the processor seconds for only reading the tiles."""
    start = time.process_time()
    for index in range(len(tiles)):
        tiles[index]
    return time.process_time() - start


def create_model(is_quantised: bool) -> torch.nn.Module:
    """The time does not depend on the weights, so they are random."""
    model = timm.create_model("vit_small_patch14_dinov2", num_classes=0, img_size=TILE_SIDE).eval()
    return torch.ao.quantization.quantize_dynamic(model, {torch.nn.Linear}) if is_quantised else model


@torch.inference_mode()
def measure_encoding(tiles: Tiles, is_quantised: bool, batch: int, readers: int) -> float:
    """Measures the tiles a second of reading and encoding."""
    model = create_model(is_quantised)

    # The first batch prepares the kernels, so it is not timed.
    model(torch.zeros(batch, 3, TILE_SIDE, TILE_SIDE))
    start = time.perf_counter()
    for pixels in torch.utils.data.DataLoader(tiles, batch_size=batch, num_workers=readers):
        model(pixels.permute(0, 3, 1, 2) / 255)
    return len(tiles) / (time.perf_counter() - start)


def measure_fastest_encoding(slide: Path, places: np.ndarray) -> float:
    """Tries each precision, batch and number of reading processes on a few tiles, and measures the fastest on all."""
    torch.set_num_threads(len(os.sched_getaffinity(0)))
    ways = [(is_quantised, batch, readers) for is_quantised in (False, True) for batch in (4, 16) for readers in (0, 1)]
    fastest = max(ways, key=lambda way: measure_encoding(Tiles(slide, places[:TRIAL_TILES]), *way))
    return measure_encoding(Tiles(slide, places), *fastest)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", choices=["read", "encode"], help="read prints processor seconds, and encode tiles a second")
    parser.add_argument("slide", type=Path)
    parser.add_argument("bag", type=Path)
    arguments = parser.parse_args()
    with h5py.File(arguments.bag) as bag:
        places = cast(h5py.Dataset, bag["coords"])[:, :2]

    if arguments.work == "read":
        print(measure_reading(Tiles(arguments.slide, places)))
    else:
        print(measure_fastest_encoding(arguments.slide, places))


if __name__ == "__main__":
    main()
