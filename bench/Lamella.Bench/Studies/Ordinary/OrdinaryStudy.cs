namespace Lamella.Bench;

/// <summary>A study as a researcher drafts it.</summary>
/// <param name="Options">Its options of <c>study new</c>, besides tables and bags. Unless they name predictors, all candidates are.</param>
internal sealed record OrdinaryStudy(string Name, string Summary, params string[] Options)
{
    public StudyTargets? Targets { get; init; }

    /// <summary>Gets the baseline for the held-out patients; null for none.</summary>
    public PooledBaseline? Baseline { get; init; }

    /// <summary>Gets whether the draft from the tables only supplies a question, whose answers give the protocol.</summary>
    public bool IsFromAnswers { get; init; }
}

/// <summary>The least figures over all patients. docs/results.md sets them beside pooled models in PyTorch.</summary>
internal sealed record StudyTargets(double Primary, double? Network = null);
