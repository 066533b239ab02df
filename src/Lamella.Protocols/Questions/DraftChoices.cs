namespace Lamella.Protocols;

/// <summary>What a researcher changes in a draft from answers; null leaves a choice to the draft.</summary>
internal sealed record DraftChoices
{
    /// <summary>Gets the study's short name.</summary>
    public string? Study { get; init; }

    public string? Title { get; init; }

    public string? Question { get; init; }

    /// <summary>Gets the hospitals that only test.</summary>
    public IReadOnlyList<string>? External { get; init; }

    /// <summary>Gets the hospitals that are left out.</summary>
    public IReadOnlyList<string>? Without { get; init; }

    public IReadOnlyList<string>? Predictors { get; init; }

    public IReadOnlyList<string>? AdjustFor { get; init; }

    /// <inheritdoc cref="DraftOptions.Head"/>
    public string? Head { get; init; }

    /// <summary>Gets the epsilon of differential privacy; null for the usual one.</summary>
    public double? Epsilon { get; init; }

    /// <summary>Gets whether the study has no differential privacy, and so needs the consortium's agreement at every hospital.</summary>
    public bool Agreement { get; init; }
}

/// <summary>A protocol that was drafted from answers.</summary>
/// <param name="Protocol">Its text.</param>
/// <param name="Notes">Sentences on what it leaves out, and on what the starting policy objects to.</param>
internal sealed record AnsweredDraft(string Protocol, ImmutableArray<string> Notes)
{
    public StudyProtocol Read() => ProtocolReader.ParseOrThrow(Protocol, "the draft");
}
