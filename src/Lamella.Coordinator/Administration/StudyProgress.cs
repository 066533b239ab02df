namespace Lamella.Coordinator;

/// <summary>Describes how far a study is.</summary>
/// <param name="Runs">The runs that have recorded a round, in the order in which they were queued.</param>
/// <param name="SecondsLeft">Estimated time until training ends; null while the study waits, or before its third round.</param>
/// <param name="Edition">Changes whenever the study's report would.</param>
internal sealed record StudyProgress(StudyView Study, string Title, IReadOnlyList<RunProgress> Runs, double? SecondsLeft, string Edition)
{
    /// <summary>Gets the study's question about tissue; null if it cannot have one.</summary>
    public TissueView? Tissue { get; init; }

    /// <summary>Gets the hospitals that train; the others only test.</summary>
    public IReadOnlyList<string> TrainingSites { get; init; } = [];

    /// <summary>Gets whether it has ended, and further scores are not worth waiting for.</summary>
    public bool IsSettled { get; init; }

    /// <summary>Gets whether its report can be written.</summary>
    internal bool HasResults => IsSettled && Study.HasModel && Study.Retired is null;

    /// <summary>Gets whether it has trained its models to the end.</summary>
    internal bool CanBeUpdated => TrainingSites.Count > 0 && Study.Status is StudyStatus.Completed or StudyStatus.CompletedDegraded;
}

/// <summary>Lists a run's rounds: the latest ones, and fewer of the earlier ones.</summary>
internal sealed record RunProgress(string Strategy, ulong Seed, IReadOnlyList<RoundView> Rounds);

/// <summary>Describes a recorded round.</summary>
/// <param name="Time">When it was recorded, milliseconds since 1970 UTC.</param>
/// <param name="Loss">Mean training loss; null if the sites do not report it.</param>
/// <param name="ValidationLoss">Mean validation loss; null without early stopping.</param>
/// <param name="Missing">The training sites whose update was not used.</param>
internal sealed record RoundView(int Round, long Time, double? Loss, double? ValidationLoss, IReadOnlyList<string> Missing)
{
    /// <summary>Gets how far the round moved the model's weights; null if there is a loss, or if it is unknown.</summary>
    public double? Change { get; init; }
}
