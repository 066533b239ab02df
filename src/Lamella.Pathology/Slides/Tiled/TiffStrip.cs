using System.Runtime.InteropServices;
using NetVips;

namespace Lamella.Pathology;

/// <summary>Unpacks a tile or strip that is stored without loss. It becomes a TIFF file of its own, which libvips reads.</summary>
internal static class TiffStrip
{
    private const int HeadBytes = 8, Grey = 1, Rgb = 2, LongType = 4;

    static TiffStrip() => VipsLibrary.Prepare();

    /// <param name="image">The image that it belongs to.</param>
    /// <param name="samples">Number of values of a pixel.</param>
    /// <returns>The values, pixel by pixel, in this machine's byte order.</returns>
    /// <exception cref="SlideException">It is damaged.</exception>
    public static byte[] Decode(byte[] stored, TiffImage image, int rows, int samples, bool isLittleEndian)
    {
        (int Tag, int Value)[] tags = [(256, image.TileWidth), (257, rows), (258, image.Bits), (259, image.Compression),
            (262, samples == 1 ? Grey : Rgb), (273, HeadBytes), (277, samples), (278, rows), (279, stored.Length), (317, image.Predictor)];
        byte[] file =
        [
            .. isLittleEndian ? "II"u8 : "MM"u8, .. Number(42, 2), .. Number(HeadBytes + stored.Length, 4), .. stored,
            .. Number(tags.Length, 2),
            .. tags.SelectMany(t => (byte[])[.. Number(t.Tag, 2), .. Number(LongType, 2), .. Number(1, 4), .. Number(t.Value, 4)]),
            .. Number(0, 4),
        ];
        try
        {
            using var decoded = Image.TiffloadBuffer(file, access: Enums.Access.Sequential, failOn: Enums.FailOn.Truncated);
            return image.Bits == 8 ? decoded.WriteToMemory<byte>()
                : MemoryMarshal.AsBytes(decoded.WriteToMemory<ushort>().AsSpan()).ToArray();
        }
        catch (VipsException fault)
        {
            throw SlideException.Damaged("a tile cannot be decoded", fault);
        }

        IEnumerable<byte> Number(int value, int bytes) =>
            Enumerable.Range(0, bytes).Select(i => (byte)(value >> (8 * (isLittleEndian ? i : bytes - 1 - i))));
    }
}
