"""Writes an Aperio slide of a real scan's size from real tiles. It serves to measure reading, and says nothing about accuracy."""

import argparse
from collections.abc import Iterator
from pathlib import Path

import imagecodecs
import numpy as np
import tifffile
from PIL import Image

TILE = 256
QUALITY = 80
GLASS = 242

# The slide is a grid of square fields, each glass or the same piece of tissue: 61,440 by 45,056 px, at 0.25 um a pixel.
FIELD = 4096
COLUMNS = 15
ROWS = 11
SHRINKS = (1, 4, 16)

# The darkest tiles have the least glass.
SOURCE_TILES = 48


def has_tissue(column: int, row: int) -> bool:
    """An ellipse in the middle covers about a third of the slide."""
    across = (column - COLUMNS // 2) / 5
    down = (row - ROWS // 2) / 3.6
    return across**2 + down**2 <= 1


def paint_field(folder: Path, seed: int) -> Image.Image:
    pictures = [Image.open(path).convert("RGB") for path in sorted(folder.rglob("*.png"))]
    whole = [picture for picture in pictures if picture.size == (TILE, TILE)]
    darkest = sorted(whole, key=lambda picture: float(np.mean(np.asarray(picture))))[:SOURCE_TILES]
    random = np.random.default_rng(seed)
    field = Image.new("RGB", (FIELD, FIELD))
    for top in range(0, FIELD, TILE):
        for left in range(0, FIELD, TILE):
            field.paste(darkest[random.integers(len(darkest))], (left, top))
    return field


def compress(picture: Image.Image) -> bytes:
    return bytes(imagecodecs.jpeg8_encode(np.asarray(picture), level=QUALITY))


def list_tiles(field: Image.Image, shrink: int) -> Iterator[bytes]:
    """Lists the compressed tiles of one level, row by row."""
    small = field.reduce(shrink)
    side = small.width // TILE
    tissue = {(x, y): compress(small.crop((x * TILE, y * TILE, (x + 1) * TILE, (y + 1) * TILE))) for x, y in np.ndindex(side, side)}
    glass = compress(Image.new("RGB", (TILE, TILE), (GLASS, GLASS, GLASS)))
    for y, x in np.ndindex(ROWS * side, COLUMNS * side):
        yield tissue[x % side, y % side] if has_tissue(x // side, y // side) else glass


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tiles", type=Path, help="a folder with pictures of 256 px")
    parser.add_argument("slide", type=Path)
    parser.add_argument("seed", type=int)
    arguments = parser.parse_args()

    field = paint_field(arguments.tiles, arguments.seed)
    with tifffile.TiffWriter(arguments.slide, bigtiff=True) as writer:
        for shrink in SHRINKS:
            width = COLUMNS * FIELD // shrink
            height = ROWS * FIELD // shrink
            writer.write(
                list_tiles(field, shrink),
                shape=(height, width, 3),
                dtype="uint8",
                tile=(TILE, TILE),
                compression="jpeg",
                photometric="ycbcr",
                subsampling=(2, 2),
                metadata=None,
                description=f"Aperio Image Library\n{width}x{height} ({TILE}x{TILE}) JPEG/RGB Q={QUALITY}|AppMag = 40|MPP = 0.25",
            )


if __name__ == "__main__":
    main()
