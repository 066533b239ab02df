using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>A job on a hospital's patients and their slides, whose result is a folder for people. Paths are in full.</summary>
internal closed record PatientsJob : JobSpec
{
    /// <summary>Gets where the patients are.</summary>
    public required SiteMap Map { get; init; }

    /// <summary>Gets the file the map was read from, for messages.</summary>
    public required string MapFile { get; init; }

    /// <summary>Gets the folders of the original slides, for their pictures; empty: no pictures.</summary>
    public ImmutableArray<string> Slides { get; init; } = [];

    /// <summary>Gets the folder for the results; it stays at the hospital.</summary>
    public required string Output { get; init; }

    /// <summary>Gets the study's other models that a page shows beside the main one; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<SiblingModel>? Siblings { get; init; }

    /// <summary>Gets the hospital's adjustment of a passport's risks; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal RiskAdjustment? Adjustment { get; init; }

    /// <summary>Gets the slides of the cohorts that have tested a passport's model; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<TestedSlides>? Tested { get; init; }

    /// <summary>Gets whether tiles can be shown, because a store or a pilot knows their slides.</summary>
    internal bool HasPictures => Store is not null || Map.Placed is not null;

    [JsonIgnore]
    public override IEnumerable<string> Reads =>
    [
        .. FilesOf(Map),
        .. Slides,
        .. Store is { } store ? [store] : Array.Empty<string>(),
        .. (Siblings ?? []).SelectMany(sibling => new[] { sibling.Weights, sibling.Totals }).OfType<string>(),
    ];

    [JsonIgnore]
    public override string? Writes => Output;

    /// <summary>Gets the slide store that the bags belong to; null if they came from elsewhere.</summary>
    [JsonIgnore]
    public string? Store => SlideStoreFolder.FindStoreOf(Map.Bags);
}

/// <summary>Locates the files of one model of a study.</summary>
/// <param name="Totals">The sums that scale its inputs; null if it needs none.</param>
internal sealed record SiblingModel(string Name, string Weights, string? Totals);
