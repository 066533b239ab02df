namespace Lamella.Site;

/// <summary>
/// Enters the attempts that the site's approval and policy cover, and deletes the keys of those that are over. If the disk is full, the
/// next tick tries again.
/// </summary>
internal sealed class AttemptFollower(SiteAgentDependencies setup, SiteStatements statements, RetrySchedule retries)
{
    private List<string>? kept;
    private (int Attempt, string Update)? confirmed;

    /// <summary>Acts on a copy of the ledger that is current.</summary>
    public void Respond()
    {
        if (setup.Masks is not { } masks)
            return;
        try
        {
            foreach (var withdrawn in statements.Remove(IsObsolete))
                setup.Connection.OnWithdrawn(withdrawn);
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

    /// <summary>
    /// Gets whether an unsent statement is about an attempt that has ended, or offers a key again after a restart. Nobody needs it, and
    /// the coordinator would record a second key, or a second late statement about a round, as a breach of the rules. An update names no
    /// attempt, so one from a restored outbox would even be summed with the masks of another.
    /// </summary>
    public bool IsObsolete(SignedStatement unsent) => unsent.Statement switch
    {
        UpdateSubmitted update => StudyOf(update.Run) is { Attempt: not null } study && !IsCurrent(study, update),
        WorkFailed failure => StudyOf(failure.Run)?.Attempt?.Keys.ContainsKey(setup.Site) is false,
        // The view counts only statements that the ledger would accept.
        MaskKeyOffered offer => offer.Number > statements.View.Sites.GetValueOrDefault(setup.Site)?.StatementCount,
        _ => false,
    };

    private StudyState? StudyOf(RunId run) => statements.View.Studies.GetValueOrDefault(run.ProtocolSha256);

    /// <summary>Reads the record of an update once, however long the update waits.</summary>
    private bool IsCurrent(StudyState study, UpdateSubmitted update)
    {
        var asked = (study.Attempt!.Number, update.Update);
        if (confirmed != asked && setup.Masks?.IsCurrent(study, update.Run, update.Update) is true)
            confirmed = asked;
        return confirmed == asked;
    }

    private bool CanEnter(StudyState study) => !study.Attempt!.Keys.ContainsKey(setup.Site)
        && AttemptRules.GetUncoveredReason(study, setup.Site) is null
        && setup.Policy?.GetBlockingReason(study,
            new MaskKeyOffered(setup.Site, 0, Head.Empty, study.Study, study.Attempt.Number, "")) is null;
}
