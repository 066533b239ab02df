namespace Lamella.Simulation;

/// <summary>Words the doubts about the hospitals' columns, once for all hospitals that have the same.</summary>
internal static class SiteDoubts
{
    /// <summary>Lists the doubts for a report's first page: those about columns, and one about slides.</summary>
    public static IEnumerable<string> ListForReport(List<Cohort> cohorts)
    {
        var doubts = Describe(cohorts, withRemedy: false);
        var mixing = cohorts.Where(cohort => !cohort.SlideWarnings.IsEmpty).Select(cohort => cohort.Site).ToList();
        if (mixing.Count == 0)
            return doubts;
        return doubts.Append($"Warning for {SiteNotes.Name(mixing)}: Some patients' slides may differ in specimen, time or stain, and a "
            + "later slide can give away the outcome. The notes on the hospitals' data have the details.");
    }

    /// <param name="withRemedy">Whether the lines for the maps follow.</param>
    public static IEnumerable<string> Describe(IEnumerable<Cohort> cohorts, bool withRemedy) =>
        from hospital in cohorts.GroupBy(c => c.Site)
        let doubts = hospital.SelectMany(c => c.Doubts).DistinctBy(d => d.Variable).ToList()
        where doubts.Count > 0
        group hospital.Key by string.Join(' ', doubts.Select(d => d.Words)) + (withRemedy ? " " + DataDoubt.DescribeRemedy(doubts)
            : "") into same
        select $"Warning for {SiteNotes.Name([.. same], isVerbose: withRemedy)}: {same.Key}";
}
