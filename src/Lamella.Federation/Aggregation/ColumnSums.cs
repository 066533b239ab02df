namespace Lamella.Federation;

/// <summary>
/// A site's contribution to federated standardisation: count, sum and sum of squares of each numeric column over its patients' known
/// values. A site releases such exact sums only once for the same patients, over all studies.
/// </summary>
/// <param name="Count">Rows in each column; 0 where the site never measured the variable.</param>
internal sealed record ColumnSums(ImmutableArray<long> Count, ImmutableArray<double> Sum, ImmutableArray<double> SumOfSquares)
{
    /// <summary>Maximum size of a file with sums, in bytes.</summary>
    private const int MaxFileBytes = 8 << 20;

    /// <summary>Maximum length of a count, a sum and a sum of squares.</summary>
    private const int ColumnBytes = 72;

    /// <summary>Gets the maximum size of a file with so many columns, in bytes.</summary>
    public static long GetMaxBytes(int columns) => ColumnBytes * (columns + 1L);

    /// <summary>Adds the sums of several sites; pass them in site-id order, so that the result is reproducible.</summary>
    public static ColumnSums Add(IReadOnlyList<ColumnSums> sites, int columns)
    {
        var (count, sum, squares) = (new long[columns], new double[columns], new double[columns]);
        foreach (var site in sites)
        {
            for (var c = 0; c < columns; c++)
            {
                count[c] = checked(count[c] + site.Count[c]);
                sum[c] += site.Sum[c];
                squares[c] += site.SumOfSquares[c];
            }
        }

        return new ColumnSums([.. count], [.. sum], [.. squares]);
    }

    /// <summary>Puts the columns of other sums behind these.</summary>
    public ColumnSums Append(ColumnSums other) =>
        new([.. Count, .. other.Count], [.. Sum, .. other.Sum], [.. SumOfSquares, .. other.SumOfSquares]);

    /// <summary>Empties the columns that too few patients have a value in, as if the site had never measured them.</summary>
    public ColumnSums WithoutFewerThan(int patients) => new([.. Count.Select(n => n < patients ? 0 : n)],
        [.. Sum.Select((x, c) => Count[c] < patients ? 0 : x)], [.. SumOfSquares.Select((x, c) => Count[c] < patients ? 0 : x)]);

    /// <summary>Gets some of the columns.</summary>
    public ColumnSums Slice(Range columns) =>
        new([.. Count.AsSpan()[columns]], [.. Sum.AsSpan()[columns]], [.. SumOfSquares.AsSpan()[columns]]);

    /// <summary>Writes the sums as JSON.</summary>
    public void Write(Stream stream) => JsonSerializer.Serialize(stream, this);

    /// <summary>Reads the sums that scale a study's inputs.</summary>
    /// <param name="what">What the file is, for messages.</param>
    /// <exception cref="LamellaException">It has other columns, or one with too few rows.</exception>
    public static ColumnSums Read(Stream stream, StudyProtocol protocol, string what) =>
        Read(stream, CovariateLayout.Summed(protocol).Length, protocol.Reporting.MinimumCell, what);

    /// <summary>
    /// Reads sums of a number of columns; rejects anything else, and a column with fewer rows than the smallest cell (<see
    /// cref="ErrorCodes.UpdateRefused"/>).
    /// </summary>
    public static ColumnSums Read(Stream stream, int columns, int minimumCell, string what)
    {
        ColumnSums? sums = null;
        try
        {
            if (stream.Length <= MaxFileBytes)
                sums = JsonSerializer.Deserialize<ColumnSums>(stream);
        }
        catch (Exception e) when (e is JsonException or NotSupportedException)
        {
        }

        if (sums is null || sums.Count.IsDefault || sums.Sum.IsDefault || sums.SumOfSquares.IsDefault)
            throw Refused(what, "it contains no column sums");
        if (sums.Count.Length != columns || sums.Sum.Length != columns || sums.SumOfSquares.Length != columns)
            throw Refused(what, $"it has {sums.Count.Length} columns instead of {columns}");
        if (sums.Count.Any(n => n < 0 || (n > 0 && n < minimumCell)))
            throw Refused(what, $"a column has fewer than {minimumCell} rows");
        if (!sums.Sum.All(double.IsFinite) || !sums.SumOfSquares.All(q => double.IsFinite(q) && q >= 0))
            throw Refused(what, "a sum is not finite");
        return sums;
    }

    private static LamellaException Refused(string what, string reason) =>
        new(ErrorCodes.UpdateRefused, $"{what} was rejected: {reason}.",
            "See the site's own log.");
}
