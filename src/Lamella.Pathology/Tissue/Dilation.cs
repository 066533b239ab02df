namespace Lamella.Pathology;

/// <summary>Dilation of a mask, in place.</summary>
internal static class Dilation
{
    /// <summary>By a disk: every pixel within <paramref name="radius"/> of a set one, measured from centre to centre.</summary>
    public static void Disk(bool[] mask, int width, int height, int radius)
    {
        if (radius <= 0)
            return;
        using var copy = new Scratch<bool>(mask.Length);
        var source = copy.Span;
        mask.CopyTo(source);
        for (var dy = -radius; dy <= radius; dy++)
        {
            var reach = (int)Math.Sqrt((radius * radius) - (dy * dy));
            for (var y = Math.Max(0, -dy); y < Math.Min(height, height - dy); y++)
                Spread(source.Slice((y + dy) * width, width), mask.AsSpan(y * width, width), reach);
        }
    }

    /// <summary>By a square of side 2 * <paramref name="radius"/> + 1.</summary>
    public static void Square(bool[] mask, int width, int height, int radius)
    {
        if (!mask.Contains(true))
            return;

        using var memory = new Scratch<bool>(mask.Length);
        var across = memory.Span;
        across.Clear();
        for (var y = 0; y < height; y++)
            Spread(mask.AsSpan(y * width, width), across.Slice(y * width, width), radius);
        for (var y = 0; y < height; y++)
        {
            for (var near = Math.Max(0, y - radius); near <= Math.Min(height - 1, y + radius); near++)
                PixelMasks.Unite(mask.AsSpan(y * width, width), across.Slice(near * width, width));
        }
    }

    /// <summary>Adds every cell within <paramref name="reach"/> of a set one along a row.</summary>
    private static void Spread(ReadOnlySpan<bool> source, Span<bool> target, int reach)
    {
        for (var at = 0; at < source.Length;)
        {
            var next = source[at..].IndexOf(true);
            if (next < 0)
                return;
            var first = at + next;
            var length = source[first..].IndexOf(false);
            var end = length < 0 ? source.Length : first + length;
            target[Math.Max(0, first - reach)..Math.Min(target.Length, end + reach)].Fill(true);
            at = end;
        }
    }
}
