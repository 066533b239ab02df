namespace Lamella.Worker;

/// <summary>A site's patients, ready for training.</summary>
/// <param name="Validation">Patients in the validation set for early stopping; may be empty.</param>
public sealed record SiteExamples(IReadOnlyList<Example> Train, IReadOnlyList<Example> Validation)
{
    /// <summary>Gets the test patients; empty if no model is tested.</summary>
    public IReadOnlyList<Example> Test { get; init; } = [];

    /// <summary>Gets the patients for a model that never leaves the hospital: no value is hidden from it.</summary>
    public SiteExamples AtHome() => Unhidden ?? this;

    /// <summary>Gets the same patients with the values of small groups; null if the study hides none.</summary>
    internal SiteExamples? Unhidden { get; init; }

    /// <summary>Gets everybody.</summary>
    public IReadOnlyList<Example> All => [.. Train.Concat(Validation).UnionBy(Test, p => p.PatientId)];
}
