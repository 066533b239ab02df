namespace Lamella.Coordinator;

/// <summary>Describes a study in the list of all.</summary>
/// <param name="Progress">How far it is, without its rounds.</param>
/// <param name="Encoder">What reads its slides, in words; null without slides.</param>
/// <param name="Parent">The hash of the study that it descends from; null if this federation has none.</param>
internal sealed record ListedStudy(StudyProgress Progress, DateTimeOffset Proposed, string? Encoder, string? Parent, Descent Descent)
{
    /// <summary>Gets whether it is an update whose own report compares both models.</summary>
    public bool ComparesModels { get; init; }

    internal StudyView Study => Progress.Study;

    public static ListedStudy Of(StudyState study, StudyProgress progress)
    {
        var bags = study.Protocol.Inputs.Bags;
        var encoder = bags is null ? null : bags.Extraction?.Encoder ?? $"{bags.Dimension:N0} features, not named";
        var parent = study.Updated?.Study ?? study.ModelRuns.Select(run => run.ProtocolSha256).FirstOrDefault();
        var proposed = DateTimeOffset.FromUnixTimeMilliseconds(study.ProposedAt);
        return new ListedStudy(progress with { Runs = [] }, proposed, encoder, parent, DescentOf(study.Protocol))
        {
            ComparesModels = !study.IsRetired && study.Plan.EarlierModel is not null,
        };
    }

    private static Descent DescentOf(StudyProtocol protocol) => protocol switch
    {
        { IsEvaluation: true, Updates: not null } => Descent.TestOnNewPatients,
        { IsEvaluation: true } => Descent.Validation,
        { Updates: not null } => Descent.Update,
        { Start: not null } => Descent.FurtherTraining,
        _ => Descent.None,
    };
}

/// <summary>How a study follows from an earlier one.</summary>
internal enum Descent
{
    None,
    Update,
    TestOnNewPatients,
    Validation,
    FurtherTraining,
}
