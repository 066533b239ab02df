using NetVips;

namespace Lamella.Pathology;

/// <summary>
/// Decodes a tile that is a whole JPEG. Tiles often leave it to the tags of their file how colours are stored, and decoders then guess:
/// so it is written into the JPEG first.
/// </summary>
internal static class JpegTile
{
    private const byte Mark = 0xFF, Start = 0xD8, Jfif = 0xE0, Adobe = 0xEE, Scan = 0xDA, Baseline = 0xC0, Progressive = 0xC2;

    static JpegTile() => VipsLibrary.Prepare();

    /// <param name="isRgb">
    /// Whether colours are stored as red, green and blue, and not as brightness and two differences, unless the JPEG itself says it.
    /// </param>
    /// <param name="width">Maximum width. A larger tile is not decoded.</param>
    /// <param name="height">Maximum height.</param>
    /// <exception cref="SlideException">The tile is damaged.</exception>
    public static RgbImage Decode(byte[] jpeg, bool isRgb, int width, int height)
    {
        try
        {
            using var image = Image.JpegloadBuffer(StateColours(jpeg, isRgb), failOn: Enums.FailOn.Truncated);
            if (image.Width > width || image.Height > height)
                throw SlideException.TileTooLarge();
            using var colour = image.Bands == 3 ? image.Copy() : image.Colourspace(Enums.Interpretation.Srgb);
            return new RgbImage(colour.Width, colour.Height, colour.WriteToMemory<byte>());
        }
        catch (VipsException fault)
        {
            throw SlideException.Damaged("a tile cannot be decoded", fault);
        }
    }

    /// <summary>Gets whether a JPEG has the mark of JFIF, which means brightness and differences, or stores them coarser.</summary>
    public static bool HasDifferences(ReadOnlySpan<byte> jpeg) => Find(jpeg, Jfif, Jfif).StartsWith("JFIF"u8) || IsSubsampled(jpeg);

    /// <summary>Gets whether a JPEG has brightness and two differences; null if its header leaves it open.</summary>
    public static bool? StatesDifferences(ReadOnlySpan<byte> jpeg) =>
        Find(jpeg, Adobe, Adobe) is [_, _, _, _, _, _, _, _, _, _, _, var transform, ..] ? transform != 0
        : IsSubsampled(jpeg) ? true
        : FrameOf(jpeg) is [_, _, _, _, _, not 3, ..] or [_, _, _, _, _, 3, (byte)'R', _, _, (byte)'G', ..] ? false
        : null;

    private static bool IsSubsampled(ReadOnlySpan<byte> jpeg) => FrameOf(jpeg) is [_, _, _, _, _, 3, _, var first, _, _, var second, ..]
        && first != second;

    /// <summary>Finds the frame's header: precision, height, width, number of colours; then for each its name, sampling, table.</summary>
    private static ReadOnlySpan<byte> FrameOf(ReadOnlySpan<byte> jpeg) => Find(jpeg, Baseline, Progressive);

    /// <summary>Finds the first header segment whose marker is between two values; empty if there is none.</summary>
    private static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> jpeg, byte first, byte last)
    {
        for (var at = 2; jpeg is [Mark, Start, ..] && at + 4 <= jpeg.Length && jpeg[at] == Mark && jpeg[at + 1] != Scan;
            at += 2 + (jpeg[at + 2] << 8) + jpeg[at + 3])
        {
            if (jpeg[at + 1] >= first && jpeg[at + 1] <= last)
                return jpeg[(at + 4)..];
        }

        return [];
    }

    private static byte[] StateColours(byte[] jpeg, bool isRgb)
    {
        var (at, kept) = (2, new List<Range>());
        while (jpeg is [Mark, Start, ..] && at + 4 <= jpeg.Length && jpeg[at] == Mark && jpeg[at + 1] is var kind and not Scan)
        {
            if (kind == Adobe)
                return jpeg;
            var end = at + 2 + (jpeg[at + 2] << 8) + jpeg[at + 3];
            // A JFIF mark would overrule the statement.
            if (kind != Jfif)
                kept.Add(at..end);
            at = end;
        }

        return kept.Count == 0 || at > jpeg.Length ? jpeg
            : [Mark, Start, Mark, Adobe, 0, 14, .. "Adobe"u8, 0, 100, 0, 0, 0, 0, (byte)(isRgb ? 0 : 1),
                .. kept.SelectMany(part => jpeg[part]), .. jpeg[at..]];
    }
}
