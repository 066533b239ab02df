namespace Lamella.Evidence;

/// <summary>The evidence about one model of a study.</summary>
/// <param name="Report">What its report shows.</param>
/// <param name="Runs">Its federated runs.</param>
internal sealed record ModelReport(ReportModel Report, IReadOnlyCollection<FederatedRun> Runs)
{
    /// <summary>Gets the name of the model, which is that of its strategy.</summary>
    public string Name => Report.Protocol.Strategies[0].Name;

    /// <summary>Gets whether it answers the study.</summary>
    public bool IsPrimary => Report.Figures.Models.All(model => !model.IsPrimary || model.Name == Name);

    /// <summary>Gets whether every federated run had converged.</summary>
    internal bool HasConverged => Trained.All(r => Convergence.IsReached(Report.Protocol.Strategies[0], r.Rounds) is true);

    /// <summary>Gets the loss of the models that were kept on validation patients; null unless every run ended with one.</summary>
    internal double? ValidationLoss
    {
        get
        {
            var losses = Trained.Select(GetKeptLoss).ToList();
            return Report.Protocol.Split is CrossValidation || losses.Contains(null) ? null : losses.Average();
        }
    }

    /// <summary>Gets the runs with rounds; a simulation also lists models that were derived from them.</summary>
    private IEnumerable<FederatedRun> Trained => Runs.Where(r => r.Rounds.Count > 0);

    private static double? GetKeptLoss(FederatedRun run) =>
        run.Status is RunStatus.Completed or RunStatus.CompletedDegraded ? run.Rounds.Min(round => round.HoldoutLoss) : null;
}
