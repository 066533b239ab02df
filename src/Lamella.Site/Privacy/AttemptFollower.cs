namespace Lamella.Site;

/// <summary>
/// Enters the attempts that the site's approval and policy cover, and deletes the keys of those that are over. If the disk is full, the
/// next tick tries again.
/// </summary>
internal sealed class AttemptFollower(SiteAgentDependencies setup, SiteStatements statements, RetrySchedule retries)
{
    private List<string>? kept;

    /// <summary>Acts on a copy of the ledger that is current.</summary>
    public void Respond()
    {
        if (setup.Masks is not { } masks)
            return;
        try
        {
            setup.Budget?.CatchUp(statements.View, setup.Site);
            var studies = SiteRules.GetAttempts(statements.View, setup.Site, setup.Now()).RemoveAll(s => setup.Policy?.HasEnded(s) is true);
            List<string> running = [.. studies.Select(s => s.Study)];
            if (kept?.SequenceEqual(running) is not true)
                masks.KeepOnly(running);
            kept = running;
            foreach (var study in studies.Where(CanEnter))
            {
                var (attempt, key) = (study.Attempt!.Number, masks.CreateKey(study.Study, study.Attempt.Number));
                statements.Append((number, seen) => new MaskKeyOffered(setup.Site, number, seen, study.Study, attempt, key));
                retries.Clear();
            }
        }
        catch (LamellaException fault) when (fault.Code is ErrorCodes.DiskFull)
        {
        }
    }

    private bool CanEnter(StudyState study) => !study.Attempt!.Keys.ContainsKey(setup.Site)
        && AttemptRules.GetUncoveredReason(study, setup.Site) is null
        && setup.Policy?.GetBlockingReason(study, new MaskKeyOffered(setup.Site, 0, Head.Empty, study.Study, study.Attempt.Number, "")) is null;
}
