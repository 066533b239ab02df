namespace Lamella.Pathology;

/// <summary>
/// Keeps the tiles of one level that were decoded last, and decodes each further one into the memory of the oldest. New memory for every
/// tile would cost the system and the garbage collector half as much as the decoding. Thread-safe.
/// </summary>
/// <param name="decode">Decodes the tile with a number into an image; false if it cannot.</param>
internal sealed class TileRing(int tileWidth, int tileHeight, Func<long, RgbImage, bool> decode)
{
    private const long NoTile = -1;

    private readonly Slot?[] slots = new Slot?[TileCache.CountKept(tileWidth, tileHeight)];
    private readonly Dictionary<long, Slot> slotOfTile = [];
    private readonly Lock gate = new();
    private int oldest;

    /// <summary>Copies a tile into a rectangle, as <see cref="TiledSlide.Copy"/> does; false if it cannot be decoded.</summary>
    public bool TryCopy(long tile, long left, long top, int width, int height, Span<byte> bgrx)
    {
        var slot = Claim(tile);
        lock (slot.Gate)
        {
            // Another thread may have taken the slot since, so only its content counts.
            if (slot.Decoded != tile)
            {
                slot.Decoded = NoTile;
                if (!decode(tile, slot.Image))
                    return false;
                slot.Decoded = tile;
            }

            TiledSlide.Copy(slot.Image, left, top, width, height, bgrx);
            return true;
        }
    }

    private Slot Claim(long tile)
    {
        lock (gate)
        {
            if (slotOfTile.TryGetValue(tile, out var kept))
                return kept;

            var slot = slots[oldest] ??= CreateSlot();
            oldest = (oldest + 1) % slots.Length;
            slotOfTile.Remove(slot.Claimed);
            slotOfTile.Add(tile, slot);
            slot.Claimed = tile;
            return slot;
        }
    }

    /// <summary>Pins the pixels, so that the garbage collector never moves them.</summary>
    private Slot CreateSlot() =>
        new(new RgbImage(tileWidth, tileHeight, GC.AllocateUninitializedArray<byte>(tileWidth * tileHeight * 3, pinned: true)));

    private sealed class Slot(RgbImage image)
    {
        public Lock Gate { get; } = new();

        public RgbImage Image => image;

        /// <summary>Gets or sets the tile that it is meant for, under the ring's lock.</summary>
        public long Claimed { get; set; } = NoTile;

        /// <summary>Gets or sets the tile that it holds, under its own lock.</summary>
        public long Decoded { get; set; } = NoTile;
    }
}
