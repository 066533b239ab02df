namespace Lamella.Worker;

/// <summary>Why a model gives a patient no result.</summary>
/// <param name="Reason">The words under which such patients are counted.</param>
internal sealed record Refusal(string Reason)
{
    /// <summary>Gets further sentences about this patient; empty for none.</summary>
    public string Detail { get; init; } = "";

    /// <summary>Gets whether the reason is that her slides are unlike those of the study.</summary>
    public bool IsUnlike { get; init; }

    public string Describe() => $"No result: {Reason}. {Detail}".TrimEnd();
}
