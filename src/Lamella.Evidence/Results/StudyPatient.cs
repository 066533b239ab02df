namespace Lamella.Evidence;

/// <summary>A patient of a simulated study.</summary>
/// <param name="Values">One per clinical input in protocol order: the number, or the index of the code; NaN if missing.</param>
/// <param name="Outcome">Binary: 1 or 0. Multiclass: class index. Survival: 1 event, 0 censored. Regression: the value.</param>
/// <param name="Time">Survival: follow-up time; otherwise 0.</param>
internal sealed record StudyPatient(SiteId Site, ImmutableArray<double> Values, float Outcome, float Time);
