namespace Lamella.Coordinator;

/// <summary>Remembers a bounded number of each run's rounds, for learning curves and the time left. Use the coordinator's thread.</summary>
internal sealed class RoundHistory(IBlobStore blobs) : ILedgerListener
{
    /// <summary>Number of the latest rounds that are all kept; at most as many earlier ones are.</summary>
    private const int Latest = 64;

    /// <summary>Number of the study's latest rounds whose pace is taken for the remaining ones.</summary>
    private const int Paced = 30;

    private readonly Dictionary<RunId, List<RoundView>> runs = [];
    private readonly WeightChanges changes = new(blobs);

    public void OnEvent(LedgerEvent e, FederationState state, bool isNew)
    {
        if (e is not RoundRecorded { Run: var run } recorded
            || state.RunOf(run).LastOutcome is not { Round: > 0 } outcome || outcome.Round != recorded.Round)
            return;
        if (!runs.TryGetValue(run, out var rounds))
            runs[run] = rounds = [];

        // A new attempt repeats rounds.
        rounds.RemoveAll(earlier => earlier.Round >= outcome.Round);
        var contributed = outcome.Sites.Where(s => s.Kind == ParticipationKind.Contributed).Select(s => s.Site);
        string[] missing = [.. state.StudyOf(run).TrainingSites.Except(contributed).Select(site => site.Value)];
        rounds.Add(new RoundView(outcome.Round, state.Time, outcome.Loss, outcome.HoldoutLoss, missing)
        {
            Change = outcome.Loss is null ? changes.Measure(outcome) : null,
        });
        if (rounds.Count > 2 * Latest)
            rounds.RemoveAt(Enumerable.Range(1, Latest - 1).MinBy(i => rounds[i + 1].Round - rounds[i - 1].Round));
    }

    public StudyProgress Describe(FederationState state, StudyView view, long now)
    {
        var study = state.Studies[view.Study];
        List<RunProgress> recorded = [.. study.Runs.Where(runs.ContainsKey).Select(r => new RunProgress(r.Strategy, r.Seed, [.. runs[r]]))];
        var edition = DeployedStudy.EditionOf(state, study);
        var isMoving = view is { Status: StudyStatus.Running, IsBlocked: false };
        return new StudyProgress(view, study.Protocol.Title, recorded, isMoving ? EstimateSecondsLeft(view, recorded) : null, edition)
        {
            Tissue = TissueView.Of(state, study),
            TrainingSites = [.. study.TrainingSites.Select(site => site.Value)],
            IsSettled = view.IsOver && (view.IsScored
                || now - recorded.Select(run =>
                    run.Rounds[^1].Time).DefaultIfEmpty().Max() > FederationViews.ScoringPatience.TotalMilliseconds),
        };
    }

    /// <summary>Multiplies the planned rounds by the median time between two, which an outage does not change.</summary>
    private static double? EstimateSecondsLeft(StudyView view, List<RunProgress> recorded)
    {
        var times = recorded.SelectMany(run => run.Rounds).Select(round => round.Time).Order().TakeLast(Paced + 1).ToList();
        var gaps = times.Zip(times.Skip(1), (earlier, later) => later - earlier).Order().ToList();
        var left = view.Runs.Where(run => run.Status is RunStatus.Queued or RunStatus.Running).Sum(r => Math.Max(0, r.Rounds - r.Round));
        return gaps.Count < 2 ? null : left * gaps[gaps.Count / 2] / 1000.0;
    }
}
