namespace Lamella.Site;

/// <summary>Finds what a hospital's other studies and its last roll call mean for a study.</summary>
internal static class StudyHistory
{
    /// <summary>Reads the ledger's state, the budget and the confirmed keys.</summary>
    /// <exception cref="LamellaException">A file of the site is damaged.</exception>
    public static DossierHistory Read(FederationState view, StudyState study, SiteId site, SiteFolder folder)
    {
        var keys = new ConfirmedKeys(folder);
        return new DossierHistory(
            new PrivacyBudget(folder).GetSpent(),
            ListTrainedWithoutNoise(view, study, site),
            ListWithoutNoise(view).Where(s => s.Protocol.Task.OutcomeVariables.Intersect(study.Protocol.Task.OutcomeVariables).Any())
                .Sum(s => s.UseOf(site).LastAttempt),
            [.. study.TrainingSites.Where(other => other != site && !keys.IsConfirmed(view, other)).Select(other => other.Value)]);
    }

    /// <inheritdoc cref="DossierHistory.StudiesWithoutNoise"/>
    public static ImmutableArray<string> ListTrainedWithoutNoise(FederationState view, StudyState study, SiteId site)
    {
        bool HasTrained(StudyState other) =>
            other.UseOf(site).Updates > 0 || other.Runs.Any(run => view.RunOf(run).Samples.ContainsKey(site));

        var trained = ListWithoutNoise(view).Where(other => other.Study != study.Study && HasTrained(other));
        return [.. trained.Select(other => other.Protocol.Study).Order(StringComparer.Ordinal)];
    }

    private static IEnumerable<StudyState> ListWithoutNoise(FederationState view) =>
        view.Studies.Values.Where(study => RetiredStudies.FindPrivacy(study.Protocol) is null);
}
