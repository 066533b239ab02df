namespace Lamella.Federation;

/// <summary>
/// Says which model is the primary one, because only that gets exact tables of outcomes. A stored study with
/// <see cref="StudyModels.ByResult"/> chooses it in the middle of the tally.
/// </summary>
internal static class PrimaryChoice
{
    /// <summary>Gets whether the next round of a run's tally depends on the choice.</summary>
    public static bool IsDue(StudyState study, RunState run) => run.Masks?.TallyRounds >= study.Plan[run.Run.Strategy].Tally?.PrimaryRound;

    /// <summary>Gets whether a run waits for the figures of the other models that can become the primary one.</summary>
    public static bool AwaitsCandidates(FederationState state, RunState run)
    {
        var study = state.StudyOf(run.Run);
        if (!IsDue(study, run) || !HasRivals(study.Protocol, run.Run.Strategy) || FindRecorded(state, study) is not null)
            return false;

        var candidates = study.Protocol.ListCandidates().Select(model => FindTallied(state, study, model)).OfType<RunState>();
        return candidates.Any(other => other.Phase != RunPhase.Ended && !IsDue(study, other));
    }

    /// <summary>Records the choice when a candidate begins a round that needs it. It holds for the study, also in later attempts.</summary>
    public static RunState Record(FederationState state, RunState run)
    {
        var study = state.StudyOf(run.Run);
        if (!IsDue(study, run) || !HasRivals(study.Protocol, run.Run.Strategy))
            return run;

        var primary = FindRecorded(state, study) ?? study.Protocol.ChoosePrimary(model => ReadLoss(state, study, model));
        return run with { Masks = run.Masks! with { Primary = primary } };
    }

    /// <summary>Finds the model that a rule has chosen during the tally; null for none.</summary>
    public static string? FindRecorded(FederationState state, StudyState study) =>
        study.Runs.Select(run => state.RunOf(run).Masks?.Primary).FirstOrDefault(name => name is not null);

    /// <summary>Gets whether a model is the primary one. Of several strategies for one model, the first is.</summary>
    /// <param name="chosen">The choice among rivals; null before it is made.</param>
    public static bool IsPrimary(StudyProtocol study, string model, string? chosen)
    {
        if (study.Models is null)
            return model == study.Strategies[0].Name;
        return HasRivals(study, model) ? model == chosen : model == study.ListCandidates()[0];
    }

    /// <summary>Gets whether results decide between a model and others. Studies with exact totals have no validation loss.</summary>
    private static bool HasRivals(StudyProtocol study, string model) =>
        study.ChoosesByResult() && study.ListCandidates() is { Length: > 1 } candidates && candidates.Contains(model);

    /// <summary>Reads minus a model's figure over all patients; null if it has none, or its run has failed.</summary>
    private static double? ReadLoss(FederationState state, StudyState study, string model)
    {
        var run = FindTallied(state, study, model);
        if (run is null or { Phase: RunPhase.Ended, IsScorable: false } || !IsDue(study, run))
            return null;
        return -study.Plan[model].Tally!.ReadChoiceFigure(StudyTally.ReadSoFar(study, run));
    }

    private static RunState? FindTallied(FederationState state, StudyState study, string model) =>
        study.Runs.Where(run => run.Strategy == model && study.Plan[model].IsTallied(run)).Select(state.RunOf).FirstOrDefault();
}
