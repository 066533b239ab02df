using System.IO.Compression;

namespace Lamella.Testing;

/// <summary>An image for <see cref="TiffWriter"/>.</summary>
/// <param name="Value">Gets a value of a pixel from x, y and the number of the colour.</param>
internal sealed record TiffPage(int Width, int Height, Func<int, int, int, int> Value)
{
    public int Samples { get; init; } = 3;

    public int Bits { get; init; } = 8;

    /// <summary>Gets the side of a tile; 0 for one strip.</summary>
    public int Tile { get; init; } = 256;

    /// <summary>Gets whether the tiles of each colour follow those of the one before.</summary>
    public bool HasPlanes { get; init; }

    /// <summary>Gets TIFF's number of the compression, and what compresses a tile. Default: zlib.</summary>
    public (int Number, Func<byte[], byte[]> Pack) Compression { get; init; } = (8, Deflate);

    /// <summary>Gets the page's own text.</summary>
    public string Description { get; init; } = "";

    /// <summary>Gets whether the page is marked as a smaller copy.</summary>
    public bool IsReduced { get; init; }

    /// <summary>Gets the pixels in a unit of length, and TIFF's number of the unit: 1 for none, 3 for centimetres.</summary>
    public (int Pixels, int Unit)? Resolution { get; init; }

    public IReadOnlyList<TiffPage> Smaller { get; init; } = [];

    /// <summary>Gets the image with half the pixels on each side.</summary>
    public TiffPage Halve() => this with
    {
        Width = Width / 2,
        Height = Height / 2,
        Value = (x, y, c) => (Value(2 * x, 2 * y, c) + Value((2 * x) + 1, 2 * y, c) + Value(2 * x, (2 * y) + 1, c)
            + Value((2 * x) + 1, (2 * y) + 1, c)) / 4,
    };

    /// <summary>Gets one colour as a grey image.</summary>
    public TiffPage Channel(int colour) => this with { Samples = 1, Value = (x, y, _) => Value(x, y, colour) };

    /// <summary>Gets the tiles as they are stored, with the highest byte of a value first.</summary>
    internal IEnumerable<byte[]> PackTiles()
    {
        var (width, height, samples) = (Tile > 0 ? Tile : Width, Tile > 0 ? Tile : Height, HasPlanes ? 1 : Samples);
        return from plane in Enumerable.Range(0, Samples / samples)
               from row in Enumerable.Range(0, (Height + height - 1) / height)
               from column in Enumerable.Range(0, (Width + width - 1) / width)
               select Compression.Pack(Paint(column * width, row * height, plane));

        byte[] Paint(int left, int top, int plane)
        {
            var bytes = new byte[width * height * samples * Bits / 8];
            for (int i = 0, at = 0; at < bytes.Length; i++)
            {
                var value = Value(left + (i / samples % width), top + (i / samples / width), plane + (i % samples));
                if (Bits == 16)
                    bytes[at++] = (byte)(value >> 8);
                bytes[at++] = (byte)value;
            }

            return bytes;
        }
    }

    private static byte[] Deflate(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var stream = new ZLibStream(packed, CompressionLevel.Fastest))
            stream.Write(bytes);
        return packed.ToArray();
    }
}
