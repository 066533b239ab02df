namespace Lamella.Federation;

/// <summary>
/// Defines what the sites of a masked run add up in each kind of round. Every value is a sum over patients; a training round ends in the
/// sums behind its losses.
/// </summary>
internal sealed class MaskedLayout
{
    /// <summary>Values behind the two losses of a round: each a split sum, and its patients.</summary>
    public const int LossValues = 6;

    /// <summary>Values of each summed column: its count, and its sum and sum of squares, both split.</summary>
    private const int ColumnValues = 5;

    private readonly TrainingMethod method;
    private readonly int columns;

    internal MaskedLayout(TrainingMethod method)
    {
        (this.method, columns) = (method, CovariateLayout.Summed(method.Model).Length);
        (Codes, Fits) = (method.CountsCodes ? new RareCodes(method.Model) : null, method.CreateFits());
    }

    /// <summary>Gets how rare codes are counted; null if the run does not count them.</summary>
    public RareCodes? Codes { get; }

    /// <summary>Gets the fits that the run steps by summed gradients; null if sites train the model themselves.</summary>
    public FitPlan? Fits { get; }

    private bool HasWideColumns => method.Model.Inputs.HasNoisySums;

    private int ValuesOfColumn => HasWideColumns ? WideColumns.ColumnValues : ColumnValues;

    /// <summary>Gets the format in which the worker writes its part of any round but the preparation.</summary>
    public VectorFormat FormatOf(RoundKind kind) =>
        kind switch { RoundKind.Counting => Codes!.Format, RoundKind.Tally => Tally!.Format, _ => method.Format };

    /// <summary>Gets the totals that follow the training; null for none.</summary>
    internal TallyPlan? Tally => method.Tally;

    /// <summary>Gets the place of a round among those of the tally, from 0.</summary>
    internal int TallyRoundOf(int round) => (int)(round - method.RoundsOfSite - 1);

    /// <summary>Gets the number of values of a round.</summary>
    public long CountOf(RoundKind kind) => kind == RoundKind.Preparation ? (long)ValuesOfColumn * columns
        : FormatOf(kind).Count + (kind == RoundKind.Training ? LossValues : 0);

    /// <summary>Gets the length of a round's masked files, in bytes.</summary>
    public long LengthOf(RoundKind kind) => MaskedWriter.GetLength(CountOf(kind));

    /// <summary>Gets the values of a site's losses.</summary>
    public static double[] Encode(UpdateMade update) =>
    [
        .. FixedPoint.Split((update.Loss ?? 0) * update.Samples), update.Loss is null ? 0 : update.Samples,
        .. FixedPoint.Split((update.HoldoutLoss ?? 0) * update.HoldoutSamples), update.HoldoutSamples,
    ];

    /// <summary>Gets the values of a site's exact sums for scaling.</summary>
    public static double[] Encode(ColumnSums sums) => [.. sums.Count.SelectMany((count, c) =>
        (double[])[count, .. FixedPoint.Split(sums.Sum[c]), .. FixedPoint.Split(sums.SumOfSquares[c])])];

    /// <summary>Gets the mean losses of a training round from its last <see cref="LossValues"/> sums.</summary>
    public static MaskedTotals DecodeLosses(ReadOnlySpan<double> sums)
    {
        static double? Mean(ReadOnlySpan<double> loss) => loss[2] > 0 ? FixedPoint.Join(loss) / loss[2] : null;
        return new MaskedTotals { Loss = Mean(sums), HoldoutLoss = Mean(sums[(LossValues / 2)..]) };
    }

    /// <summary>Gets a site's values in a preparation round.</summary>
    internal double[] EncodeColumns(ColumnSums sums) => HasWideColumns ? WideColumns.Encode(sums) : Encode(sums);

    /// <summary>Gets the totals for scaling from the sums of a preparation round.</summary>
    internal ColumnSums DecodeColumns(double[] sums)
    {
        if (HasWideColumns)
            return WideColumns.Decode(sums);
        var each = sums.Chunk(ColumnValues).ToList();
        return new ColumnSums([.. each.Select(c => (long)c[0])], [.. each.Select(c => FixedPoint.Join(c.AsSpan(1)))],
            [.. each.Select(c => Math.Max(0, FixedPoint.Join(c.AsSpan(3))))]);
    }
}
