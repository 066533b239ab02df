namespace Lamella.Federation;

/// <summary>
/// Reads the runs of a study with a retired recipe, whose rules this program does not have. Chain, signatures, statement numbers and
/// heads are verified as for every entry, and the hospitals' decisions follow the usual rules.
/// </summary>
/// <remarks>
/// A run counts as failed from its first entry, until the ledger says how it ended. So it is never open, and no entry makes a site work
/// for it. What a site has sent or spent is read only from that site's own statements, which the coordinator cannot forge.
/// </remarks>
internal static class RetiredStudies
{
    /// <summary>Why nobody works for such a study.</summary>
    public const string Refusal = "the study has a retired recipe";

    /// <summary>The reason of a run that had not ended.</summary>
    public const string Unfinished = "The run cannot continue, because its recipe is retired. Draft the study again with 'study new', "
        + "and propose it under another name. End this one with 'study cancel', so that the hospitals' retention time begins.";

    /// <summary>The reason of a run that had not ended when its totals were retired.</summary>
    public const string UnfinishedTotals = "The run cannot continue, because the study was approved with noisy totals, which are retired. "
        + "Propose it again under another name, so that the stewards can approve exact totals.";

    /// <summary>Names what is retired in a protocol, for people.</summary>
    public static string ListKeys(StudyProtocol protocol) => string.Join(", ", RetiredKeys.Find(protocol).Select(key => key.Name));

    /// <summary>Says what remains of a study, for people.</summary>
    public static string Describe(StudyProtocol protocol)
    {
        var isUnmasked = protocol.SecureAggregation is null && !protocol.IsEvaluation;
        var exposure = isUnmasked ? " It had no masks, so the coordinator could read each update that a hospital sent." : "";
        return $"This study has a retired recipe ({ListKeys(protocol)}).{exposure} Any models and signed scores remain. It cannot run, "
            + "and gets no new report or dossier.";
    }

    /// <exception cref="LamellaException">The study is retired (<see cref="ErrorCodes.RequestRefused"/>).</exception>
    public static void Refuse(StudyProtocol protocol)
    {
        if (protocol.IsRetired)
            throw new LamellaException(ErrorCodes.RequestRefused, Describe(protocol), "Ask the researcher to draft a new study.");
    }

    /// <summary>Also refuses a study that still has its report, but cannot run.</summary>
    /// <inheritdoc cref="Refuse"/>
    public static void RefuseWork(StudyProtocol protocol)
    {
        Refuse(protocol);
        if (protocol.HasRetiredTotals)
        {
            throw new LamellaException(ErrorCodes.RequestRefused, $"The study has '{RetiredKeys.NoisyTotals.Name}', which is retired.",
                "Ask the researcher to propose its file again under another name.");
        }
    }

    /// <summary>Gets the differential privacy of a protocol that may be retired, and so have no plan; null for none.</summary>
    public static PrivacySpec? FindPrivacy(StudyProtocol protocol) => protocol.Privacy;

    /// <summary>Gets whether a retired study counted rare codes, and dropped them without merging.</summary>
    public static bool DropsRareCodes(StudyProtocol protocol) => protocol is { SecureAggregation.MergeRareCodes: not true, Privacy: null };

    /// <summary>Removes from a validation the retired keys that only said how its model was trained. Its inputs keep their scale.</summary>
    public static StudyProtocol RemoveKeys(StudyProtocol test)
    {
        var strategy = test.Strategies[0] switch
        {
            CyclicSpec cyclic => new FedAvgSpec { Name = cyclic.Name },
            LbfgsSpec { ChooseRidge: true } choosing => choosing with { BlendRidge = true },
            var other => other,
        };

        // Reusable and noisy sums have one layout.
        var bags = test.Inputs.Bags;
        if (bags?.Standardise == Standardisation.Reusable)
            bags = bags with { Standardise = Standardisation.Noisy };
        return test with
        {
            Strategies = [strategy],
            Inputs = test.Inputs with { Bags = bags, SmallestGroup = null },
            Training = test.Training with { UpdatePrecision = null },
            Reporting = test.Reporting with { ProbabilityBins = null },
            Tune = null,
            Aggregation = null,
            Late = null,
            NormFactor = null,
        };
    }

    /// <summary>Finds the retired study whose work an event is about; null for every other event.</summary>
    public static StudyState? FindStudy(FederationState state, LedgerEvent e)
    {
        var hash = e switch
        {
            IRunEvent ofRun => ofRun.Run.ProtocolSha256,
            AttemptOpened attempt => attempt.Study,
            MaskKeyOffered key => key.Study,
            TissueAsked asked => asked.Study,
            TissueReported report => report.Study,
            _ => "",
        };
        return state.Studies.GetValueOrDefault(hash) is { IsRetired: true } study ? study : null;
    }

    /// <summary>Applies an event for which <see cref="FindStudy"/> has found a study.</summary>
    public static FederationState Apply(FederationState state, StudyState study, LedgerEvent e, long time)
    {
        if (e is RunQueued queued)
        {
            state = state.Queue(queued);
            var failed = state.RunOf(queued.Run) with { Phase = RunPhase.Ended, Status = RunStatus.Failed, Reason = Unfinished };
            return state.WithRun(failed) with { OpenRuns = state.OpenRuns.Remove(queued.Run) };
        }

        if (e is IRunEvent ofRun)
            state = state.WithRun(ApplyToRun(state, study, state.RunOf(ofRun.Run), e));
        return state.WithStudy(ApplyToStudy(state, study, e, time));
    }

    private static StudyState ApplyToStudy(FederationState state, StudyState study, LedgerEvent e, long time)
    {
        switch (e)
        {
            // Later studies are compared with the hospitals of the last attempt.
            case AttemptOpened attempt when attempt.Attempt > (study.Attempt?.Number ?? 0):
                var members = attempt.Sites.Distinct().Where(state.Sites.ContainsKey);
                var keys = members.ToImmutableSortedDictionary(site => site, site => state.Sites[site].PublicKey);
                return study with { Attempt = new AttemptState(attempt.Attempt, keys, time, attempt.Reason) };
            case MaskKeyOffered key:
                return study with { Uses = study.Uses.SetItem(key.Site, study.UseOf(key.Site) with { LastAttempt = key.Attempt }) };
            case UpdateSubmitted { Round: > 0 } update when study.Protocol.Privacy is not null:
                return AttemptReducer.Count(study, update);
            case TilesReviewed reviewed:
                return study with { TileReviews = study.TileReviews.SetItem(reviewed.Site, reviewed) };
            default:
                return study;
        }
    }

    private static RunState ApplyToRun(FederationState state, StudyState study, RunState run, LedgerEvent e)
    {
        switch (e)
        {
            case UpdateSubmitted { Samples: > 0 } update:
                return run with { Samples = run.Samples.SetItem(update.Site, update.Samples) };
            case ModelScored scored:
                return run with { Scores = run.Scores.Add(scored) };
            case RunOpened or RoundAggregated or RunEnded when run.EndIndex is not null:
                throw RunReducer.Fault("The run has already ended.");
            case RunOpened opened:
                // The runs of further seeds may start from the finished fits of the first, and have no rounds.
                var leader = study.Runs.Select(state.RunOf).FirstOrDefault(other => other.IsScorable && other.Model == opened.Model);
                return run with { Model = opened.Model, Aggregates = leader?.Aggregates ?? study.Protocol.Start?.Scaling };
            case RoundAggregated aggregated:
                return Aggregate(study, run, aggregated);
            case RunEnded { Status: RunStatus.Running or RunStatus.Queued or RunStatus.Waiting } open:
                throw RunReducer.Fault($"A run cannot end as {open.Status}.");
            case RunEnded ended:
                return run with { Status = ended.Status, Reason = ended.Reason, Model = ended.Model, EndIndex = state.Head.Index + 1 };
            default:
                return run;
        }
    }

    private static RunState Aggregate(StudyState study, RunState run, RoundAggregated e)
    {
        // Every hospital that allowed exact totals counts as having sent them, so that a restored site misses none.
        var isTally = e.Totals?.Tally is not null;
        var allowing = study.Answers.Values.OfType<StudyApproved>().Where(approval => SiteMetrics.AllowExactTotals(approval.Metrics));
        var masks = run.Masks ?? new MaskedRun(Attempt: 1);
        var counted = isTally ? masks.CountedExactly.Union(allowing.Select(approval => approval.Site)) : masks.CountedExactly;
        return run with
        {
            Round = isTally ? run.Round : e.Round,
            Model = e.Model,
            Aggregates = e.Aggregates ?? run.Aggregates,
            // The coordinator deletes the files that no run names.
            Masks = masks with { CountedExactly = counted, Fits = e.ServerState.FirstOrDefault() },
        };
    }
}
