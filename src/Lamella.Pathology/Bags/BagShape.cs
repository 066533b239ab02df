namespace Lamella.Pathology;

/// <summary>Checks the shape of a bag's features against the limits.</summary>
internal static class BagShape
{
    /// <summary>Maximum number of rows in a bag.</summary>
    public const int MaxTiles = 4_000_000;

    /// <summary>Maximum number of features per row.</summary>
    private const int MaxDimension = 65_536;

    /// <summary>Maximum number of values in a bag: 2 GB.</summary>
    private const long MaxElements = 536_870_912;

    /// <summary>Gets the rows, and the features per row.</summary>
    public static (int Count, int Dimension) Of(string path, ulong[] shape)
    {
        var (count, dimension) = shape switch
        {
            [var d] => (1UL, d),
            [var n, var d] => (n, d),
            [1, var n, var d] => (n, d),
            _ => throw BagErrors.Unsupported(path,
                $"has features of shape [{string.Join(", ", shape)}]; supported: [n, d], [1, n, d] or [d]."),
        };
        if (count is 0 or > MaxTiles || dimension is 0 or > MaxDimension || count * dimension > MaxElements)
            throw BagErrors.Corrupt(path, $"states {count} rows of {dimension} features; supported: 1 x 1 to {MaxTiles} x "
                + $"{MaxDimension}, at most {MaxElements} values.");
        return ((int)count, (int)dimension);
    }
}
