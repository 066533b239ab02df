namespace Lamella.Federation;

/// <summary>Tallies the flow of patients and the table of their characteristics. Both are the same for all models of a study.</summary>
internal sealed class CohortCounts(StudyProtocol model)
{
    private const string FlowName = "flow";
    private const string TableName = "table";

    private readonly FirstTable table = new(model);
    private readonly ImmutableArray<string> reasons =
        [.. ExclusionReasons.ListCriteria(model.Include, ExclusionReasons.DependsOnSlides(model)), .. ExclusionReasons.All];

    public IEnumerable<Tally> Declare()
    {
        var flow = Tally.OfCounts(FlowName, round: 0, cells: 1 + reasons.Length,
            "1 if included, or else at the first reason for exclusion", CountFlow);
        var characteristics = Tally.OfCounts(TableName, round: 0, cells: table.Length,
            "1 at each code and the outcome; each number and its square, scaled", SumCharacteristics);
        yield return flow with { IsAboutModel = false, ExactNoise = 0 };
        yield return characteristics with { IsAboutModel = false, Use = TallyUse.WithNoise };
        if (SlideCounts.IsDeclared(model))
            yield return SlideCounts.Declare();
        if (CorrectionCounts.IsDeclared(model))
            yield return CorrectionCounts.Declare();
    }

    /// <summary>Reads the included patients, and those whom each reason excludes.</summary>
    public (double Included, ImmutableArray<(string Reason, double Patients)> Excluded) ReadFlow(TallyTotals totals)
    {
        var counts = totals[FlowName];
        return (counts[0], [.. reasons.Zip(counts.Skip(1))]);
    }

    /// <summary>Reads the number of slides of each use; null if the study does not count them.</summary>
    public ImmutableSortedDictionary<SlideUse, double>? ReadSlides(TallyTotals totals) =>
        SlideCounts.IsDeclared(model) ? SlideCounts.Read(totals) : null;

    /// <param name="patients">Their exact number; null if only the table has counted them.</param>
    public ImmutableArray<TableRowSummary> ReadTable(TallyTotals totals, int? patients)
    {
        var sums = totals[TableName];
        return table.Describe(sums.SetItem(0, patients ?? sums[0]).AsSpan());
    }

    /// <summary>Reads the patients of each outcome, with which the table ends.</summary>
    public int[] CountOutcomes(TallyTotals totals, int patients) =>
        totals.IsExact ? ExactBins.ReadOutcomes(totals) : WholeCounts.Fit(totals[TableName][^Math.Max(2, model.Task.Outputs)..], patients);

    private double[] CountFlow(TalliedPatients patients, TallyTotals earlier)
    {
        List<double> counts = [patients.Rows.Count];
        foreach (var reason in reasons)
            counts.Add(patients.Excluded.Where(group => group.Reason == reason).Sum(group => group.Patients));
        return [.. counts];
    }

    private double[] SumCharacteristics(TalliedPatients patients, TallyTotals earlier)
    {
        var equalWeights = Enumerable.Repeat(1.0, patients.Rows.Count);
        return table.Sum(patients.Rows, [.. equalWeights]);
    }
}
