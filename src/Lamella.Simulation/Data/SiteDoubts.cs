namespace Lamella.Simulation;

/// <summary>Words the doubts about the hospitals' columns, once for all hospitals that have the same.</summary>
internal static class SiteDoubts
{
    /// <summary>Lists the doubts for a report's first page.</summary>
    public static IEnumerable<string> ListForReport(List<Cohort> cohorts) => Describe(cohorts, withRemedy: false);

    /// <param name="withRemedy">Whether the lines for the maps follow.</param>
    public static IEnumerable<string> Describe(IEnumerable<Cohort> cohorts, bool withRemedy) =>
        from hospital in cohorts.GroupBy(c => c.Site)
        let doubts = hospital.SelectMany(c => c.Doubts).DistinctBy(d => d.Variable).ToList()
        where doubts.Count > 0
        group hospital.Key by string.Join(' ', doubts.Select(d => d.Words)) + (withRemedy ? " " + DataDoubt.DescribeRemedy(doubts)
            : "") into same
        select $"Warning for {SiteNotes.Name([.. same], isVerbose: withRemedy)}: {same.Key}";
}
