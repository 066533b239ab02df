namespace Lamella.Site;

/// <summary>Excludes a patient from all further work.</summary>
/// <param name="Patient">The patient's id, as in the hospital's table; it never leaves the hospital.</param>
/// <param name="By">Who excluded the patient.</param>
/// <param name="Reason">The reason, for example "consent withdrawn".</param>
internal sealed record CohortExclusion(string Patient, string By, string Reason, DateTimeOffset At)
{
    /// <summary>Gets the id, trimmed as a table's cells are. A cohort of 0.1.0 may have stored it with a no-break space.</summary>
    public string Patient { get; init; } = Patient.Trim();
}
