namespace Lamella.Site;

/// <summary>Records that a worker crashed or broke a rule.</summary>
/// <param name="Time">Time of detection.</param>
/// <param name="Cause">Description of what happened.</param>
/// <param name="Last">The last progress; null before the first step.</param>
/// <param name="ErrorTail">The end of its standard error, which may contain anything.</param>
internal sealed record WorkerIncident(DateTimeOffset Time, RunId Run, string Cause, JobProgress? Last, string ErrorTail);
