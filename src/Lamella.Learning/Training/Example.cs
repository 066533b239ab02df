namespace Lamella.Learning;

/// <summary>A patient's data for training.</summary>
/// <param name="PatientId">Pseudonymous id, only for messages to the site.</param>
/// <param name="Covariates">Encoded, imputed and scaled covariates; the same width for all patients, empty without a table.</param>
/// <param name="Bag">Features; null without bags.</param>
/// <param name="Outcome">The observed outcome.</param>
internal sealed record Example(string PatientId, ReadOnlyMemory<float> Covariates, IBagSource? Bag, Outcome Outcome)
{
    /// <summary>Gets the fold of a <see cref="CrossValidation"/> whose model tests the patient; null for none.</summary>
    public int? Fold { get; init; }

    /// <summary>
    /// Gets the fold whose network has the patient among its validation patients instead of training on them; null for none.
    /// </summary>
    public int? ValidatedFold { get; init; }

    /// <summary>Gets how a new patient's slides are unlike those of the study; empty if they are alike, null if not judged.</summary>
    internal string? SlideWarning { get; init; }

    /// <summary>Gets what is unusual in a new patient's clinical values, and what the extraction found on the slides.</summary>
    internal ImmutableArray<string> InputWarnings { get; init; } = [];
}
