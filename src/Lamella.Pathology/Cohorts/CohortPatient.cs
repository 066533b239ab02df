namespace Lamella.Pathology;

/// <summary>A patient with the study's variables.</summary>
/// <param name="Id">The patient's id as in the table, including leading zeros; never leaves the site.</param>
/// <param name="Values">One per clinical input in protocol order: the number, or the index of the code; NaN if missing.</param>
/// <param name="OutcomeValue">Binary: 1 for the positive class, else 0. Multiclass: index of the class. Survival: 1 for an event, else 0.
/// Regression: the number.</param>
/// <param name="OutcomeTime">Survival: time to event or censoring; otherwise 0.</param>
internal sealed record CohortPatient(string Id, ImmutableArray<double> Values, float OutcomeValue, float OutcomeTime = 0)
{
    /// <summary>Gets the values of the variables that the protocol's analyses read, like <see cref="Values"/>.</summary>
    public ImmutableArray<double> Analysed { get; init; } = [];

    /// <summary>Gets the inputs that a prediction reads as missing, because the dictionary lacks the patient's code.</summary>
    internal ImmutableArray<string> Unlisted { get; init; } = [];
}
