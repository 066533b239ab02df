using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A job that can show on slides what results rest on. Paths are in full.</summary>
internal abstract record CasesJob : PatientsJob
{
    /// <summary>Name of the page in the output folder.</summary>
    public const string Page = "index.html";

    /// <summary>Gets the folder of drawn regions, without which results are also given; null for none.</summary>
    public string? Regions { get; init; }

    /// <summary>Gets the number of patients up to which the page is filled; 0: no page.</summary>
    public int Cases { get; init; }

    public PageChoices Choices { get; init; } = new();

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. base.Reads, .. Choices.Passports, .. new[] { Regions }.OfType<string>()];
}

/// <summary>What a reader wants to see on the page of cases.</summary>
internal sealed record PageChoices
{
    /// <summary>Gets the patients who must be on it. Their slides have all of the scanner's pixels.</summary>
    public ImmutableArray<string> Patients { get; init; } = [];

    /// <summary>Gets whether only the main model's files for QuPath are written, and no page.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForQuPath { get; init; }

    /// <summary>Gets the class to explain, for a model with several; otherwise null.</summary>
    public string? Class { get; init; }

    /// <summary>Gets the folders of further models, which are shown beside the others.</summary>
    public ImmutableArray<string> Passports { get; init; } = [];
}
