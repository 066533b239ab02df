using System.Buffers;

namespace Lamella.Pathology;

/// <summary>
/// Keeps the tiles of one level that were decoded last, and decodes each further one into the memory of the oldest. New memory for every
/// tile would cost the system and the garbage collector half as much as the decoding. Thread-safe.
/// </summary>
/// <param name="decode">Decodes the tile with a number into an image, whose array may be longer; false if it cannot.</param>
internal sealed class TileRing(int tileWidth, int tileHeight, Func<long, RgbImage, bool> decode) : IDisposable
{
    private const long NoTile = -1;

    /// <summary>Each reading thread adds this much, enough for the tiles under one row of its batch.</summary>
    private const int ThreadBytes = 12 << 20;

    private readonly int tileBytes = tileWidth * tileHeight * 3;
    private readonly Queue<Slot> slots = [];
    private readonly HashSet<int> threads = [];
    private readonly Dictionary<long, Slot> slotOfTile = [];
    private readonly Lock gate = new();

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

    /// <summary>Hands the memory on to the next slide. No thread may be reading.</summary>
    public void Dispose()
    {
        slotOfTile.Clear();
        while (slots.TryDequeue(out var slot))
            ArrayPool<byte>.Shared.Return(slot.Image.Pixels);
    }

    private Slot Claim(long tile)
    {
        lock (gate)
        {
            if (slotOfTile.TryGetValue(tile, out var kept))
                return kept;

            threads.Add(Environment.CurrentManagedThreadId);
            var wanted = threads.Count * (1 + (ThreadBytes / tileBytes));
            var isFull = slots.Count >= Math.Min(wanted, TileCache.CountKept(tileWidth, tileHeight));
            var slot = isFull ? slots.Dequeue() : CreateSlot();
            slots.Enqueue(slot);
            slotOfTile.Remove(slot.Claimed);
            slotOfTile.Add(tile, slot);
            slot.Claimed = tile;
            return slot;
        }
    }

    private Slot CreateSlot() => new(new RgbImage(tileWidth, tileHeight, ArrayPool<byte>.Shared.Rent(tileBytes)));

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
