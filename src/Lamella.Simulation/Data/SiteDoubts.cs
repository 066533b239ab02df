namespace Lamella.Simulation;

/// <summary>Words the doubts about the hospitals' columns, which only a study has that began before they were found.</summary>
internal static class SiteDoubts
{
    /// <summary>Lists each doubt once for all hospitals that have it.</summary>
    public static IEnumerable<string> ListForReport(List<Cohort> cohorts) =>
        from hospital in cohorts.GroupBy(c => c.Site)
        from doubt in hospital.SelectMany(c => c.Doubts).DistinctBy(d => d.Variable)
        group hospital.Key by doubt.Words into same
        select $"Warning for {SiteNotes.Name([.. same])}: {same.Key}";
}
