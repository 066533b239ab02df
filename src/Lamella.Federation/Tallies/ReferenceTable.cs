namespace Lamella.Federation;

/// <summary>
/// The table of a group, with which each patient is compared. A patient's residual is
/// <c>concordant pairs - Concordance * comparable pairs</c>, over the pairs that she forms with the patients of the table. Over the
/// table's number of pairs, that is her influence on the AUC (the structural component of DeLong et al. 1988) or on the C-index.
/// </summary>
internal sealed class ReferenceTable
{
    public ReferenceTable(PairTable table)
    {
        Table = table;
        var pairs = table.CountPairs();
        Concordance = pairs.Comparable > 0 ? pairs.Concordant / pairs.Comparable : 0.5;

        const double FirstInterval = 0.5;
        var lastInterval = table.Times - 0.5;
        PairPoint[] extremePatients =
        [
            new(FirstInterval, IsEvent: true, Score: 0),
            new(FirstInterval, IsEvent: true, Score: table.Bins),
            new(lastInterval, IsEvent: false, Score: 0),
            new(lastInterval, IsEvent: false, Score: table.Bins),
        ];
        var largest = extremePatients.Max(patient => Math.Abs(GetResidual(table.CountPairsWith(patient))));
        MaxResidual = Math.Max(1, largest);
        MaxInfluence = MaxResidual / Math.Max(1, pairs.Comparable);
    }

    public PairTable Table { get; }

    /// <summary>Gets the share of the table's comparable pairs that are concordant.</summary>
    public double Concordance { get; }

    /// <summary>
    /// Gets the residual that a hospital sends as 1, and at which it clips the others. The noise on the figure grows with it, which
    /// matters where events are few.
    /// </summary>
    public double MaxResidual { get; }

    /// <summary>Gets what that residual adds to the concordance.</summary>
    public double MaxInfluence { get; }

    public double GetResidual(PairCounts pairs) => pairs.Concordant - (Concordance * pairs.Comparable);

    /// <summary>Gets a patient's residual as a hospital sends it, between -1 and 1.</summary>
    public double GetScaledResidual(PairPoint patient)
    {
        var residual = GetResidual(Table.CountPairsWith(patient));
        return Math.Clamp(residual / MaxResidual, -1, 1);
    }
}
