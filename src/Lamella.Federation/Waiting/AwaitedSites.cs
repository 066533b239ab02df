namespace Lamella.Federation;

/// <summary>Finds the sites that a run waits for.</summary>
internal static class AwaitedSites
{
    /// <summary>Lists the sites whose update of the current round is still expected, in site-id order.</summary>
    public static IEnumerable<SiteId> Of(RunState run) => run.Phase is RunPhase.Collecting or RunPhase.Waiting
        ? run.CurrentRound!.Sites.Values.Where(s => s.Stage is SiteStage.Invited or SiteStage.Started or SiteStage.Failed)
            .Select(s => s.Site).Order()
        : [];
}
