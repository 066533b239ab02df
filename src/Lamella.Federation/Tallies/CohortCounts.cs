namespace Lamella.Federation;

/// <summary>Tallies the flow of patients and slides, which is the same for all models of a study.</summary>
internal sealed class CohortCounts(StudyProtocol model)
{
    private const string FlowName = "flow";
    private readonly ImmutableArray<string> reasons =
        [.. ExclusionReasons.ListCriteria(model.Include, ExclusionReasons.DependsOnSlides(model)), .. ExclusionReasons.All];

    public IEnumerable<Tally> Declare()
    {
        var flow = Tally.OfExactCounts(FlowName, round: 0, cells: 1 + reasons.Length,
            "1 if included, or else at the first reason for exclusion", CountFlow);
        yield return flow with { IsAboutModel = false };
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

    private double[] CountFlow(TalliedPatients patients, TallyTotals earlier)
    {
        List<double> counts = [patients.Included];
        foreach (var reason in reasons)
            counts.Add(patients.Excluded.Where(group => group.Reason == reason).Sum(group => group.Patients));
        return [.. counts];
    }
}
