namespace Lamella.Site;

/// <summary>Excludes a patient from the next round on.</summary>
/// <param name="Patient">The patient's id, as in the hospital's table; it never leaves the hospital.</param>
/// <param name="By">Who excluded the patient.</param>
/// <param name="Reason">The reason, for example "consent withdrawn".</param>
internal sealed record CohortExclusion(string Patient, string By, string Reason, DateTimeOffset At);
