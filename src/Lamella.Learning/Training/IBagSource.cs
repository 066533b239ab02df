namespace Lamella.Learning;

/// <summary>
/// Reads a patient's features, already limited and validated. Several trainers may call it at the same time, on any thread. The cache
/// compares instances by reference, so use one instance per patient.
/// </summary>
internal interface IBagSource
{
    /// <summary>Gets the number of rows: tiles, or 1 for a slide-level embedding.</summary>
    int Count { get; }

    /// <summary>Gets the number of features per row.</summary>
    int Dimension { get; }

    /// <summary>Gets whether <see cref="ReadRows"/> reads only the rows that it returns.</summary>
    bool CanSeek => false;

    /// <summary>Fills <paramref name="destination"/> [Count x Dimension], row-major.</summary>
    void Read(Span<float> destination);

    /// <summary>Fills <paramref name="destination"/> with some rows, whose numbers ascend.</summary>
    void ReadRows(ReadOnlySpan<int> rows, Span<float> destination) => SelectRows(this, rows, destination);

    /// <summary>Reads a whole bag and copies some of its rows.</summary>
    protected static void SelectRows(IBagSource bag, ReadOnlySpan<int> rows, Span<float> destination)
    {
        using var all = new Scratch<float>(bag.Count * bag.Dimension);
        bag.Read(all.Span);
        for (var i = 0; i < rows.Length; i++)
            all.Span.Slice(rows[i] * bag.Dimension, bag.Dimension).CopyTo(destination[(i * bag.Dimension)..]);
    }
}
