namespace Lamella.Site;

/// <summary>Says in a site's health whom its studies and questions wait for.</summary>
internal static class WaitingHealth
{
    public const string Check = "waiting";

    /// <summary>A new proposal is no problem. Scripts rely on the exit code, so it becomes a warning only after some days.</summary>
    public static HealthFinding Judge(FederationState view, SiteId site, DateTimeOffset now)
    {
        var waits = new StudyWaits(view, now.ToUnixTimeMilliseconds()).ListAll();
        var own = waits.FindAll(wait => wait.IsForHospital && wait.Site == site.Value);
        var others = waits.Except(own).Where(wait => wait.IsHoldingUp && view.FindSites(wait.Study)!.Contains(site)).ToList();
        var words = own.Concat(others).GroupBy(wait => wait.Study)
            .Select(study => $"\u201C{study.First().Title}\u201D: {string.Join(' ', study.Select(wait => wait.Describe()))}");
        var found = EventDescriber.Plain(string.Join(' ', words.DefaultIfEmpty("No study waits for this hospital or its partners.")));

        var urgent = own.Find(wait => wait.IsBlocking && now - wait.Since >= StudyWait.Patience);
        var first = urgent ?? own.Concat(others).FirstOrDefault();
        return new HealthFinding(Check, urgent is null ? HealthVerdict.Pass : HealthVerdict.Warn, found, first?.Advise() ?? "");
    }
}
