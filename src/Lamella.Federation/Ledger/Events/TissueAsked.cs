namespace Lamella.Federation;

/// <summary>A researcher asks the hospitals of a study which tissue its model relies on.</summary>
/// <param name="Study">Hash of the protocol.</param>
/// <param name="Kinds">The kinds of tissue among which pathologists choose.</param>
internal sealed record TissueAsked(string Study, ImmutableArray<string> Kinds, string AskedBy) : LedgerEvent
{
    /// <summary>Gets the class that is set against all others; null unless the model predicts several.</summary>
    public string? Class { get; init; }
}
