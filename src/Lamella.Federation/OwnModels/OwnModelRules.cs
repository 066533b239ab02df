namespace Lamella.Federation;

/// <summary>
/// Decides which hospitals send their own model after a study, and who tests it. That concerns the primary model's first seed alone,
/// because every further figure tells more about the tested patients.
/// </summary>
internal static class OwnModelRules
{
    /// <summary>The most own models that are tested at other hospitals.</summary>
    public const int MaxModels = 5;

    /// <summary>The training patients whom a hospital needs to send its model.</summary>
    public const int MinPatients = 40;

    /// <summary>Gets whether a study has own models that differ from its federated one.</summary>
    public static bool HasOwnModels(StudyProtocol protocol) =>
        protocol.Baselines.Local && !protocol.IsEvaluation && protocol.MainSites.Length > 1;

    /// <summary>Gets whether they may be sent.</summary>
    public static bool Applies(StudyProtocol protocol) =>
        HasOwnModels(protocol) && RetiredStudies.FindPrivacy(protocol) is null;

    /// <summary>Gets whether a hospital's steward is asked if its own model may leave.</summary>
    public static bool CanSend(StudyProtocol protocol, SiteId site, long trainingPatients) =>
        Applies(protocol) && protocol.MainSites.Contains(site) && trainingPatients >= MinPatients;

    /// <summary>Finds the run whose own models are sent; null while the study trains, or if no steward has chosen that.</summary>
    public static RunState? FindRun(FederationState state, StudyState study)
    {
        var isChosen = study.Answers.Values.Any(answer => answer is StudyApproved { SendsOwnModel: true });
        if (!isChosen || study.IsRetired || !Applies(study.Protocol) || study.Runs.Any(state.OpenRuns.Contains))
            return null;

        var primary = StudyModels.FindPrimary(state, study) ?? study.Protocol.Strategies[0].Name;
        var run = state.Runs.GetValueOrDefault(new RunId(study.Study, primary, study.Protocol.Seeds.Min()));
        return run is { IsScorable: true } ? run : null;
    }

    /// <summary>Gets what a site has to do now: send its model, or test all that were sent; null for nothing.</summary>
    /// <param name="time">The site's own clock, milliseconds since 1970 UTC.</param>
    public static ScoreOrder? FindOrder(FederationState state, StudyState study, SiteId me, long time)
    {
        if (FindRun(state, study) is not { } run || run.ScoreOf(me, ArmNames.Federated) is null)
            return null;

        var order = new ScoreOrder(run.Run, run.Model, run.Aggregates, Arms: []) { FitsSha256 = run.Masks?.Fits };
        var awaited = ListAwaited(state, study, run, time);
        if (awaited.Contains(me))
            return order with { Recipients = ListRecipients(state, study, me, time) };
        if (awaited.Count > 0 || !OwesTest(run, me))
            return null;

        var recipient = new ModelRecipient(me, study.ApprovalOf(me, time)?.ReceivingKey ?? "");
        var received = run.SentModels.Where(sent => sent.Recipients.Contains(recipient) && Consents(state, study, sent.Site, time));
        order = order with { Received = [.. received.OrderBy(sent => sent.Site)] };
        return order.Received.IsEmpty ? null : order;
    }

    /// <summary>Lists the hospitals whose model has yet to arrive. Nobody waits beyond the study's deadline, or after a test.</summary>
    public static List<SiteId> ListAwaited(FederationState state, StudyState study, RunState run, long time)
    {
        var waited = TimeSpan.FromMilliseconds(time - study.Runs.Max(other => state.RunOf(other).EndTime));
        if (waited > study.Plan.Sum.Deadline || !run.OwnModelTests.IsEmpty)
            return [];

        var willing = study.TrainingSites.Where(site => Consents(state, study, site, time) && HasEnoughPatients(state, study, run, site));
        var largest = willing.OrderByDescending(site => run.Samples[site]).Take(MaxModels);
        return [.. largest.Except(run.SentModels.Select(sent => sent.Site)).Take(MaxModels - run.SentModels.Length)];
    }

    /// <summary>Gets whether a site may upload its model. One that is no longer awaited may, so that its outbox does not jam.</summary>
    public static bool CanUpload(FederationState state, RunState run, SiteId site, long time) =>
        Consents(state, state.StudyOf(run.Run), site, time) && run.SentModels.All(sent => sent.Site != site);

    /// <summary>Lists the sent files that a hospital has yet to test.</summary>
    public static IEnumerable<string> ListUntested(RunState run) =>
        run.SentModels.Where(sent => sent.Recipients.Any(recipient => OwesTest(run, recipient.Site))).Select(sent => sent.File);

    /// <summary>Lists the files that a site may download.</summary>
    public static IEnumerable<string> ListFiles(FederationState state, RunState run, SiteId site, long time) =>
        from sent in run.SentModels
        where sent.Recipients.Any(recipient => recipient.Site == site) && Consents(state, state.StudyOf(run.Run), sent.Site, time)
        select sent.File;

    public static long GetFileLength(StudyState study, RunId run, int recipients) =>
        OwnModelCipher.GetLength(OwnModel.GetLength(study.Plan[run.Strategy]), recipients);

    /// <summary>Gets why a site's approval does not let its model leave; null if it does.</summary>
    public static string? GetBlockingReason(StudyState study, SiteState? site, long time)
    {
        if (study.GetScoringBlockingReason(site, time) is { } reason)
            return reason;
        return study.ApprovalOf(site!.Site, time)!.SendsOwnModel is true ? null : "has not chosen to send its own model";
    }

    /// <summary>Validates a sent model: returns the reason to reject it, or null.</summary>
    public static string? GetRejectionReason(FederationState state, RunState run, OwnModelSent sent, long time)
    {
        var study = state.StudyOf(run.Run);
        if (GetBlockingReason(study, state.Sites[sent.Site], time) is { } reason)
            return $"the site {reason}";
        if (!run.IsScorable || !CanSend(study.Protocol, sent.Site, run.Samples.GetValueOrDefault(sent.Site)))
            return "the run has no own model of this site that may leave";
        if (run.SentModels.Length >= MaxModels || run.SentModels.Any(earlier => earlier.Site == sent.Site))
            return "the run needs no further model of this site";
        if (sent.Recipients.Select(recipient => recipient.Site).Except(study.SummingSites).Any())
            return "it is for a hospital outside the study";
        return sent.Bytes == GetFileLength(study, run.Run, sent.Recipients.Length) ? null : "its file does not have the model's length";
    }

    /// <summary>Validates the figures of own models: returns the reason to reject them, or null.</summary>
    public static string? GetRejectionReason(FederationState state, RunState run, OwnModelsTested tested, long time)
    {
        var study = state.StudyOf(run.Run);
        if (study.GetScoringBlockingReason(state.Sites[tested.Site], time) is { } reason)
            return $"the site {reason}";
        if (run.ScoreOf(tested.Site, ArmNames.Federated) is null || !OwesTest(run, tested.Site))
            return "the site has tested them already, or has no figure of the run's model";
        return AreValid(study.Protocol.Task, tested.Figures, run.SentModels) ? null : "its figures are not those of the sent models";
    }

    /// <summary>Gets whether each figure is about another rival that exists, and is in the range of the task's first metric.</summary>
    public static bool AreValid(TaskSpec task, ImmutableArray<RivalFigure> figures, ImmutableArray<OwnModelSent> sent)
    {
        string[] known = [.. sent.Select(model => ArmNames.Local(model.Site)), ArmNames.Ensemble, ArmNames.OwnModels];
        var name = MetricSet.For(task).Primary.Name;
        var metrics = figures.Select(figure => figure.Metric).OfType<ScoredMetric>();
        return figures.Select(figure => figure.Arm).Intersect(known).Count() == figures.Length
            && metrics.All(metric => metric.Name == name && ScoreRules.IsInRange(metric));
    }

    private static bool Consents(FederationState state, StudyState study, SiteId site, long time) =>
        GetBlockingReason(study, state.Sites.GetValueOrDefault(site), time) is null;

    /// <summary>A hospital whose figure for its own model is withheld has too few patients of an outcome.</summary>
    private static bool HasEnoughPatients(FederationState state, StudyState study, RunState run, SiteId site)
    {
        var ofSeed = study.Runs.Where(other => other.Seed == run.Run.Seed).Select(state.RunOf);
        var scores = ofSeed.Select(other => other.ScoreOf(site, ArmNames.OwnModels));
        return run.Samples.GetValueOrDefault(site) >= MinPatients && scores.All(score => score is null or { Withheld: "" });
    }

    /// <summary>A hospital that withholds its figure of the federated model gives none of a rival.</summary>
    private static bool OwesTest(RunState run, SiteId site) =>
        run.ScoreOf(site, ArmNames.Federated) is null or { Withheld: "" } && run.OwnModelTests.All(tested => tested.Site != site);

    /// <summary>Leaves out a site whose key changed after the sender approved, because the coordinator could hold the new key.</summary>
    private static ImmutableArray<ModelRecipient> ListRecipients(FederationState state, StudyState study, SiteId sender, long time) =>
    [
        .. from site in study.SummingSites
           let key = study.ApprovalOf(site, time)?.ReceivingKey
           where study.Plan.FindGuarantee(site) is null
           where key is not null && study.GetScoringBlockingReason(state.Sites.GetValueOrDefault(site), time) is null
           where site == sender || state.Sites[site].KeyChangeIndex <= study.Answers[sender].Seen.Index
           select new ModelRecipient(site, key),
    ];
}
