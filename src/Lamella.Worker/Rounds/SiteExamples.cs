namespace Lamella.Worker;

/// <summary>A site's patients, ready for training.</summary>
/// <param name="Validation">Patients in the validation set for early stopping; may be empty.</param>
internal sealed record SiteExamples(IReadOnlyList<Example> Train, IReadOnlyList<Example> Validation)
{
    /// <summary>Gets the test patients; empty if no model is tested.</summary>
    public IReadOnlyList<Example> Test { get; init; } = [];

    /// <summary>Gets the test set of a hospital whose <see cref="Test"/> are its cross-validated patients.</summary>
    internal IReadOnlyList<Example> HeldOut { get; init; } = [];

    /// <summary>Gets everybody who has a prediction by a model that has not seen them.</summary>
    internal IReadOnlyList<Example> Predicted => [.. Test, .. HeldOut];

    /// <summary>Gets everybody.</summary>
    public IReadOnlyList<Example> All => [.. Train.Concat(Validation).UnionBy(Predicted, p => p.PatientId)];
}
