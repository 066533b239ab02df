namespace Lamella.Site;

/// <summary>Finds what a hospital's other studies and its last roll call mean for a study.</summary>
internal static class StudyHistory
{
    /// <summary>Reads the ledger's state, the budget and the confirmed keys.</summary>
    /// <exception cref="LamellaException">A file of the site is damaged.</exception>
    public static DossierHistory Read(FederationState view, StudyState study, SiteId site, SiteFolder folder)
    {
        var (withoutNoise, keys) = (view.Studies.Values.Where(s => s.Plan.Guarantee is null).ToList(), new ConfirmedKeys(folder));
        bool HasTrained(StudyState other) =>
            other.UseOf(site).Updates > 0 || other.Runs.Any(run => view.RunOf(run).Samples.ContainsKey(site));
        return new DossierHistory(
            new PrivacyBudget(folder).GetSpent(),
            [.. withoutNoise.Where(s => s.Study != study.Study && HasTrained(s)).Select(s => s.Protocol.Study)
                .Order(StringComparer.Ordinal)],
            withoutNoise.Where(s => s.Protocol.Task.OutcomeVariables.Intersect(study.Protocol.Task.OutcomeVariables).Any())
                .Sum(s => s.UseOf(site).LastAttempt),
            [.. study.TrainingSites.Where(other => other != site && !keys.IsConfirmed(view, other)).Select(other => other.Value)]);
    }
}
