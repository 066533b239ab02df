"""Reads a bag's tiles as Python pipelines do, with OpenSlide and Pillow, and prints one figure.

It is the peer of `bench reading` and `bench overnight`. It finds no tissue and checks no tile.
Starting Python and loading the model are not timed.
"""

import argparse
import json
import multiprocessing
import os
import sys
import time
import warnings
from concurrent.futures import ProcessPoolExecutor
from dataclasses import asdict, dataclass, replace
from functools import partial
from pathlib import Path
from typing import cast

import h5py
import numpy as np
import openslide
import timm
import torch
from PIL import Image
from timm.layers.mlp import SwiGLUPacked

# A tile of 224 px at 0.5 um a pixel covers 448 px of a scan at 0.25.
READ_SIDE = 448
TILE_SIDE = 224
TRIAL_TILES = 32
MAX_SLOWDOWN = 5
CORES = len(os.sched_getaffinity(0))

# The type of the pixels for each precision. Layers in 8 bits take floats.
TYPES = {"float32": torch.float32, "bfloat16": torch.bfloat16, "int8": torch.float32}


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


@dataclass(frozen=True)
class Way:
    """A way to run PyTorch. Its processes share the cores and the tiles."""

    model: str
    precision: str
    batch: int = 4
    readers: int = 0
    processes: int = 1


def create_model(way: Way) -> torch.nn.Module:
    """The time does not depend on the weights, so they are random."""
    if way.model == "h0-mini":
        gated = {"mlp_layer": SwiGLUPacked, "act_layer": torch.nn.SiLU, "mlp_ratio": 4096 / 768}
        model = timm.create_model("vit_base_patch14_reg4_dinov2", num_classes=0, img_size=TILE_SIDE, **gated).eval()
    else:
        model = timm.create_model("vit_small_patch14_dinov2", num_classes=0, img_size=TILE_SIDE).eval()
    if way.precision == "int8":
        return torch.ao.quantization.quantize_dynamic(model, {torch.nn.Linear})
    return model.to(TYPES[way.precision])


@torch.inference_mode()
def measure_process(way: Way, slide: Path, places: np.ndarray) -> float:
    """Measures the tiles a second of reading and encoding in one process."""
    torch.set_num_threads(CORES // way.processes)
    model = create_model(way)
    kind = TYPES[way.precision]

    # The first batch prepares the kernels, so it is not timed.
    model(torch.zeros(min(way.batch, len(places)), 3, TILE_SIDE, TILE_SIDE, dtype=kind))
    start = time.perf_counter()
    for pixels in torch.utils.data.DataLoader(Tiles(slide, places), batch_size=way.batch, num_workers=way.readers):
        model(pixels.permute(0, 3, 1, 2).to(kind) / 255)
    return len(places) / (time.perf_counter() - start)


def measure_encoding(way: Way, slide: Path, places: np.ndarray) -> float:
    with ProcessPoolExecutor(way.processes, multiprocessing.get_context("fork")) as pool:
        return sum(pool.map(partial(measure_process, way, slide), np.array_split(places, way.processes)))


def list_ways(plain: Way) -> list[Way]:
    """Lists the batches and uses of the cores for one precision."""
    with_threads = [replace(plain, batch=batch, readers=readers) for batch in (4, 16) for readers in (0, 1)]
    return with_threads + [replace(plain, batch=batch, processes=CORES) for batch in (1, 4)]


def list_precisions(model: str, slide: Path, places: np.ndarray) -> list[str]:
    """Leaves out a precision that the processor only imitates, whose trials would take an hour."""
    rates = {precision: measure_encoding(Way(model, precision, processes=CORES), slide, places[: 2 * CORES]) for precision in TYPES}
    return [precision for precision, rate in rates.items() if rate > max(rates.values()) / MAX_SLOWDOWN]


def list_fastest_ways(model: str, slide: Path, places: np.ndarray) -> list[Way]:
    """Finds each precision's fastest way. A few tiles cannot tell the best two apart, so they only rule out the slowest."""
    rates: dict[Way, float] = {}
    fastest: list[Way] = []
    for precision in list_precisions(model, slide, places):
        ways = list_ways(Way(model, precision))
        rates |= {way: measure_encoding(way, slide, places[:TRIAL_TILES]) for way in ways}
        fastest.append(max(ways, key=lambda way: rates[way]))
    return sorted(fastest, key=lambda way: rates[way])[-2:]


def measure_fastest_encoding(model: str, slide: Path, places: np.ndarray) -> float:
    """The first turn of a benchmark chooses the ways for the later ones."""
    chosen = slide.parents[1] / f"{model}-ways.json"
    if not chosen.exists():
        chosen.write_text(json.dumps([asdict(way) for way in list_fastest_ways(model, slide, places)]))
    ways = [Way(**fields) for fields in json.loads(chosen.read_text())]
    rates = {way: measure_encoding(way, slide, places) for way in ways}
    for way, rate in rates.items():
        print(f"PyTorch encodes {rate:.1f} tiles a second with {way}.", file=sys.stderr)
    return max(rates.values())


def main() -> None:
    warnings.filterwarnings("ignore", "torch.ao.quantization is deprecated")
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", choices=["read", "dinov2-small", "h0-mini"], help="read prints processor seconds, a model tiles a second")
    parser.add_argument("slide", type=Path)
    parser.add_argument("bag", type=Path)
    arguments = parser.parse_args()
    with h5py.File(arguments.bag) as bag:
        places = cast(h5py.Dataset, bag["coords"])[:, :2]

    if arguments.work == "read":
        print(measure_reading(Tiles(arguments.slide, places)))
    else:
        print(measure_fastest_encoding(arguments.work, arguments.slide, places))


if __name__ == "__main__":
    main()
