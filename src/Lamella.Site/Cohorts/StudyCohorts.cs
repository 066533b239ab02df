using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Lamella.Site;

/// <summary>
/// Records which cohort each study was approved with, and its fingerprint then: a file per study, <c>PROTOCOLHASH.json</c>.
/// </summary>
public sealed partial class StudyCohorts(SiteFolder folder)
{
    private static readonly JsonSerializerOptions Json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase };

    /// <param name="fingerprint">The cohort's fingerprint at the review.</param>
    public void Bind(string protocolSha256, string cohort, string fingerprint) =>
        JsonFile.Replace(FileOf(protocolSha256), new CohortBinding(cohort, fingerprint) { SelectsSlides = true }, Json);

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
public sealed record CohortBinding(string Cohort, string Fingerprint)
{
    /// <summary>Gets whether filters selected slides when it was approved; false for approvals of 0.3.0 or earlier.</summary>
    [JsonInclude]
    internal bool SelectsSlides { get; init; }
}
