namespace Lamella.Federation;

/// <summary>
/// Tallies the AUC or the C-index over all patients. Bins and their noise would make it err by about 0.015. So in a further round each
/// patient is compared with the table of all, and adds by how much her pairs are ordered better than the table's. That removes both
/// errors to the first order, and the squares give the variance of DeLong et al. (1988).
/// </summary>
internal sealed class OverallPairs(ScoreBins bins) : IOverallFigure
{
    private const string Surplus = "surplus", Squares = "surplus-squares";

    public IEnumerable<Tally> Declare() =>
    [
        new(Surplus, 2, bins.Tables, Tally.SumNoise, "the share of pairs with all patients that the score orders rightly, less their mean",
            (p, totals) => [.. ReadReferences(totals).Select((table, i) => table.Compare(bins.Place(p.Scored, totals, i)).Sum())])
        { IsExternal = true },
        new(Squares, 2, 1, Tally.SumNoise, "the square of that share", (p, totals) => [SumSquares(p.Scored, totals)]) { IsExternal = true },
    ];

    public Estimate? Read(TallyTotals totals, TallyTotals reference, int minimumCell)
    {
        var size = ScoreBins.CountPatients(totals) / ScoreBins.CountPatients(reference);
        var (value, unit, noise, sizes) = (0.0, 0.0, 0.0, new List<(double, double)>());
        foreach (var (i, known) in ReadReferences(reference).Index())
        {
            var own = bins.ReadTable(totals, reference, i);
            var (events, others, pairs) = (own.Count(isEvent: true), own.Count(isEvent: false), own.CompareAll().Pairs);
            sizes.Add((events, own.Times > 1 ? pairs / events : others));

            // Noise must not lift a group that is too small over the limit.
            var doubt = totals.CountNoise * Math.Sqrt(own.Times * own.Bins);
            if (Math.Min(sizes[^1].Item1, sizes[^1].Item2) < Math.Max(2, minimumCell) + doubt)
                return null;

            // Other hospitals differ from the reference; the pairs within that difference are all that the surplus lacks.
            var rest = own.Minus(known.Table, size);
            var weight = size * known.Unit / pairs / bins.Tables;
            value += ((known.Share + (known.GetSurplus(rest.CompareAll()) / pairs)) / bins.Tables) + (weight * totals[Surplus][i]);
            unit += weight;
            noise += Math.Pow(weight * totals.SumNoise, 2)
                + rest.Cells.Sum(cell =>
                    Math.Pow(known.GetSurplus(rest.Compare(cell.Middle)) * totals.CountNoise / pairs / bins.Tables, 2));
        }

        return new Estimate(Math.Clamp(value, 0, 1), unit * unit * Math.Max(0, totals[Squares][0]), noise) { Sizes = [.. sizes] };
    }

    private List<Reference> ReadReferences(TallyTotals totals) =>
        [.. Enumerable.Range(0, bins.Tables).Select(table => new Reference(bins.ReadTable(totals, totals, table)))];

    private double SumSquares(ScoredPatients patients, TallyTotals totals)
    {
        var (tables, mean) = (ReadReferences(totals), new double[patients.Count]);
        foreach (var (i, table) in tables.Index())
        {
            foreach (var (patient, surplus) in table.Compare(bins.Place(patients, totals, i)).Index())
                mean[patient] += surplus * table.Weight / tables.Sum(t => t.Weight);
        }

        return mean.Sum(surplus => surplus * surplus);
    }

    /// <summary>The table with which patients are compared.</summary>
    private sealed class Reference
    {
        public Reference(PairTable table)
        {
            var (right, pairs) = table.CompareAll();
            (Table, Share) = (table, pairs > 0 ? right / pairs : 0.5);
            PairPoint[] extremes = [new(0.5, true, 0), new(0.5, true, table.Bins), new(table.Times - 0.5, false, 0),
                new(table.Times - 0.5, false, table.Bins)];
            Unit = Math.Max(1, extremes.Max(patient => Math.Abs(GetSurplus(table.Compare(patient)))));
            Weight = Unit / Math.Max(1, pairs);
        }

        public PairTable Table { get; }

        /// <summary>Gets the share of the table's pairs that are ordered rightly.</summary>
        public double Share { get; }

        /// <summary>
        /// Gets the surplus that counts as 1, and at which others are clipped: that of the most extreme score, in the middle of the first
        /// or last interval of time. The noise on the figure grows with it, which matters where events are few.
        /// </summary>
        public double Unit { get; }

        /// <summary>Gets what a surplus of 1 adds to the share.</summary>
        public double Weight { get; }

        public double GetSurplus((double Right, double Pairs) counted) => counted.Right - (Share * counted.Pairs);

        public IEnumerable<double> Compare(IEnumerable<PairPoint> patients) =>
            patients.Select(Table.Compare).Select(own => Math.Clamp(GetSurplus(own) / Unit, -1, 1));
    }
}
