namespace Lamella.Pathology;

/// <summary>
/// Spreads a few large channels over others, so that rounding to 8 bits does not erase the small ones. Each group of n evenly spaced
/// channels is multiplied by M, a Hadamard matrix whose rows have fixed signs. Since M M' = n I, x w equals (x M) (M' w / n).
/// </summary>
internal static class ChannelSpread
{
    /// <summary>Rows are padded to a multiple of this, so that groups of eight are whole vectors apart.</summary>
    public const int Unit = 8 * MinDistance;

    /// <summary>The lanes of the widest vector.</summary>
    private const int MinDistance = 16;

    private const int MaxGroup = 32;

    /// <summary>Gets the distance between the channels of a group.</summary>
    public static int GetDistance(int padded) => padded / Math.Min(MaxGroup, (padded & -padded) / MinDistance);

    /// <summary>Gets signs without a pattern. Without them, a group of equal values would end up in one channel.</summary>
    public static float[] CreateSigns(int channels) =>
        [.. Enumerable.Range(1, channels).Select(channel => (unchecked((uint)(channel * channel) * 0x9E3779B9) >> 31) == 0 ? 1f : -1f)];
}
