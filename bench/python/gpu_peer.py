"""The peer of `bench gpu`: writes random weights of an encoder's architecture, or times two pipelines of PyTorch with them.

The usual pipeline is that of the field's extractors: a new DataLoader for each slide, torchvision's transforms, and autocast.
The tuned one has one DataLoader for all slides, sends bytes to the GPU, and keeps its weights in half precision.
Both read with OpenSlide on all cores. They find no tissue and check no tile, and their start is not timed.
"""

import argparse
import csv
import os
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple, cast

import h5py
import numpy as np
import openslide
import timm
import torch
from PIL import Image
from safetensors.torch import save_file
from timm.layers.mlp import SwiGLUPacked
from torchvision import transforms

SIDE = 224
MEAN = (0.485, 0.456, 0.406)
DEVIATION = (0.229, 0.224, 0.225)
CORES = len(os.sched_getaffinity(0))

# The usual pipeline begins again with each slide, so a few show its speed. The tuned one needs more to forget its first batches.
USUAL_SLIDES = 4
TUNED_SLIDES = 24

GATED: dict[str, Any] = {"mlp_layer": SwiGLUPacked, "act_layer": torch.nn.SiLU}
ARCHITECTURES: dict[str, tuple[str, dict[str, Any]]] = {
    "Kaiko-S": ("vit_small_patch16_224", {}),
    "H0-mini": ("vit_base_patch14_reg4_dinov2", {"img_size": SIDE, "mlp_ratio": 4096 / 768, "init_values": 0.3, **GATED}),
    "UNI": ("vit_large_patch16_224", {"init_values": 0.3}),
    "H-optimus-0": ("vit_giant_patch14_reg4_dinov2", {"img_size": SIDE, "init_values": 0.3}),
}

type Pixels = torch.Tensor | np.ndarray


class Place(NamedTuple):
    slide: str
    x: int
    y: int
    side: int


class Tiles(torch.utils.data.Dataset[Pixels]):
    def __init__(self, places: list[Place], convert: Callable[[Image.Image], Pixels]) -> None:
        self.places = places
        self.convert = convert
        self.opened: dict[str, openslide.OpenSlide] = {}

    def __len__(self) -> int:
        return len(self.places)

    def __getitem__(self, index: int) -> Pixels:
        slide, x, y, side = self.places[index]
        if slide not in self.opened:
            self.opened = {slide: openslide.OpenSlide(slide)}
        region = self.opened[slide].read_region((x, y), 0, (side, side))
        return self.convert(region.convert("RGB").resize((SIDE, SIDE), Image.Resampling.BILINEAR))


def create_model(encoder: str) -> torch.nn.Module:
    architecture, settings = ARCHITECTURES[encoder]
    torch.manual_seed(1)
    with torch.device("cuda"):
        return timm.create_model(architecture, num_classes=0, **settings).eval().requires_grad_(False)


def read_places(slide: str, bag: str) -> list[Place]:
    with h5py.File(bag) as file:
        # The slides have twice the resolution of the tiles.
        side = 2 * int(np.asarray(file.attrs["tile_size"]).item())
        return [Place(slide, int(x), int(y), side) for x, y in cast(h5py.Dataset, file["coords"])[:]]


def load(places: list[Place], convert: Callable[[Image.Image], Pixels], batch: int) -> torch.utils.data.DataLoader[Pixels]:
    return torch.utils.data.DataLoader(Tiles(places, convert), batch_size=batch, num_workers=CORES, pin_memory=True)


@torch.inference_mode()
def encode_as_usual(model: torch.nn.Module, slides: list[list[Place]]) -> None:
    convert = transforms.Compose([transforms.ToTensor(), transforms.Normalize(MEAN, DEVIATION)])
    for places in slides:
        for tiles in load(places, convert, batch=64):
            with torch.autocast("cuda", torch.float16):
                model(tiles.to("cuda", non_blocking=True)).cpu()


@torch.inference_mode()
def encode_tuned(model: torch.nn.Module, slides: list[list[Place]]) -> None:
    mean = 255 * torch.tensor(MEAN, device="cuda").half().view(1, 3, 1, 1)
    deviation = 255 * torch.tensor(DEVIATION, device="cuda").half().view(1, 3, 1, 1)
    features: list[torch.Tensor] = []
    for tiles in load([place for places in slides for place in places], np.array, batch=128):
        pixels = tiles.to("cuda", non_blocking=True).permute(0, 3, 1, 2).half()
        features.append(model((pixels - mean) / deviation))
    torch.cat(features).cpu()


def measure(encode: Callable[[torch.nn.Module, list[list[Place]]], None], model: torch.nn.Module, slides: list[list[Place]]) -> float:
    """Measures the tiles a second, after one batch that prepares the kernels."""
    encode(model, [slides[0][:128]])
    start = time.perf_counter()
    encode(model, slides)
    return sum(map(len, slides)) / (time.perf_counter() - start)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("work", choices=["write", "time"], help="time prints the tiles a second of the usual and the tuned pipeline")
    parser.add_argument("encoder", choices=ARCHITECTURES)
    parser.add_argument("path", type=Path, help="the folder to write, or a table with a slide and its bag in each row")
    arguments = parser.parse_args()
    model = create_model(arguments.encoder)
    if arguments.work == "write":
        arguments.path.mkdir()
        save_file(model.state_dict(), arguments.path / "model.safetensors")
        return

    slides = [read_places(slide, bag) for slide, bag in csv.reader(arguments.path.read_text().splitlines())]
    usual = measure(encode_as_usual, model, slides[:USUAL_SLIDES])
    tuned = measure(encode_tuned, model.half(), slides[:TUNED_SLIDES])
    print(usual, tuned)


if __name__ == "__main__":
    main()
