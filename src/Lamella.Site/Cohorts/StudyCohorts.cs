using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Site;

/// <summary>
/// Records which cohort each study was approved with, and its fingerprint then: a file per study, <c>PROTOCOLHASH.json</c>.
/// </summary>
internal sealed partial class StudyCohorts(SiteFolder folder)
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <param name="fingerprint">The cohort's fingerprint at the review.</param>
    /// <param name="withdrawn">Those who have withdrawn consent so far; only the first approval records them.</param>
    internal void Bind(string protocolSha256, string cohort, string fingerprint, params ImmutableArray<string> withdrawn)
    {
        var binding = new CohortBinding(cohort, fingerprint)
        {
            Withdrawn = FindWithdrawn(protocolSha256) ?? withdrawn,
            IsUnderDemand = true,
        };
        JsonFile.Replace(FileOf(protocolSha256), binding, Json);
    }

    /// <summary>Finds who had withdrawn consent at a study's first approval; null before it.</summary>
    internal ImmutableArray<string>? FindWithdrawn(string protocolSha256)
    {
        try
        {
            return Find(protocolSha256)?.Withdrawn;
        }
        catch (LamellaException)
        {
            // A new approval is the remedy for a damaged record, so it must not need that record.
            return [];
        }
    }

    /// <summary>Gets the cohort of a study; null when it was never approved.</summary>
    public CohortBinding? Find(string protocolSha256) => JsonFile.Read<CohortBinding>(FileOf(protocolSha256), Json,
        "Approve the study again: ./lamella site approve FOLDER STUDY --cohort NAME --by NAME --role ROLE");

    private string FileOf(string protocolSha256) => Hash().IsMatch(protocolSha256)
        ? Path.Combine(folder.Studies, protocolSha256 + ".json")
        : throw new ArgumentException("Not the hash of a protocol.", nameof(protocolSha256));

    [GeneratedRegex(@"\A[0-9a-f]{64}\z")]
    private static partial Regex Hash();
}

/// <summary>Contains the cohort that a study was approved with.</summary>
internal sealed record CohortBinding(string Cohort, string Fingerprint)
{
    /// <summary>Gets who is in none of the study's counts. Approvals of 0.4.0 or earlier name nobody, and so keep their sets.</summary>
    [JsonInclude]
    internal ImmutableArray<string> Withdrawn { get; init; } = [];

    /// <summary>Gets whether the approval needed differential privacy or an agreement. Those of 0.6.0 or earlier needed neither.</summary>
    [JsonInclude]
    internal bool IsUnderDemand { get; init; }
}
