namespace Lamella.Site;

/// <summary>Requests the exclusion of a patient.</summary>
/// <param name="Patient">The patient's id, as in the hospital's table.</param>
/// <param name="By">Who excludes the patient.</param>
internal sealed record ExclusionRequest(string Cohort, string Patient, string By, string Reason);
