namespace Lamella.Pathology;

/// <summary>Changes masks by whole runs of pixels. An overview has a million pixels or more, but far fewer runs.</summary>
internal static class PixelMasks
{
    /// <summary>Writes a value to each pixel of the target at which the mask has the given state.</summary>
    public static void Fill<T>(Span<T> target, T value, ReadOnlySpan<bool> mask, bool state = true)
    {
        while (mask.IndexOf(state) is >= 0 and var start)
        {
            var length = mask[start..].IndexOf(!state);
            var end = length < 0 ? mask.Length : start + length;
            target[start..end].Fill(value);
            target = target[end..];
            mask = mask[end..];
        }
    }
}
