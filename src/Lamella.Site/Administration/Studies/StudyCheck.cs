using System.Text.Json.Serialization;

namespace Lamella.Site;

/// <summary>Contains the result of checking a study at a hospital.</summary>
/// <param name="PolicyObjection">Why the hospital's policy forbids the study; null when it allows it.</param>
/// <param name="Code">Code of the first error; empty when there are no problems.</param>
/// <param name="ReportedPatients">Number of training patients for the coordinator; null when it may not know.</param>
internal sealed record StudyCheck(CohortCheck Result, string? PolicyObjection, string Code, long? ReportedPatients)
{
    /// <summary>Gets the warning of requested figures that the policy withholds; null for none.</summary>
    public string? Warning { get; init; }

    /// <summary>Gets whether the totals will be exact, and why; null unless the protocol permits it.</summary>
    [JsonInclude]
    internal string? Totals { get; init; }

    /// <summary>Gets whether the coordinator may learn a check's code. What its inventory doubts is for the steward alone.</summary>
    internal static bool MayLeave(string code) => code != ErrorCodes.InventoryDoubtful;
}
