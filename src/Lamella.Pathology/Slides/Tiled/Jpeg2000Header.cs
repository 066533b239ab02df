namespace Lamella.Pathology;

/// <summary>Reads the header of a tile in JPEG 2000.</summary>
internal static class Jpeg2000Header
{
    private const byte Mark = 0xFF, Size = 0x51, Coding = 0x52, FirstPart = 0x90;

    /// <summary>Places after the mark: the number of colours and the second one's sampling; whether the decoder converts colours.</summary>
    private const int CountAt = 39, SamplingAt = 44, ConvertsAt = 8;

    /// <summary>Gets the image without the boxes that a JP2 file has before it.</summary>
    public static ReadOnlySpan<byte> Unwrap(ReadOnlySpan<byte> tile) =>
        tile is [0, 0, 0, 12, (byte)'j', (byte)'P', ..] && tile.IndexOf("jp2c"u8) is > 0 and var box
            && tile[box..].IndexOf([Mark, (byte)0x4F, Mark, Size]) is > 0 and var start ? tile[(box + start)..] : tile;

    /// <summary>Gets whether the decoder returns brightness and two differences; null if the tile does not say it.</summary>
    public static bool? StatesDifferences(ReadOnlySpan<byte> tile)
    {
        tile = Unwrap(tile);
        for (var at = 2; at + ConvertsAt < tile.Length && tile[at] == Mark && tile[at + 1] != FirstPart;
            at += 2 + (tile[at + 2] << 8) + tile[at + 3])
        {
            var part = tile[at..];
            if (part[1] == Size && part.Length > SamplingAt && (part[CountAt] < 3 || part[SamplingAt] > 1))
                return part[CountAt] >= 3;
            if (part[1] == Coding && part[ConvertsAt] != 0)
                return false;
        }

        return null;
    }
}
