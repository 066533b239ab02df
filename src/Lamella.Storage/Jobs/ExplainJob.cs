using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// Applies trained models to a hospital's patients, and shows on request what the results rest on. <see cref="ExplainJobBuilder"/> builds
/// it.
/// </summary>
internal sealed record ExplainJob : CasesJob
{
    public required ModelSource Models { get; init; }

    /// <summary>
    /// Gets the hospital's part in the models' study, whose test patients are then used; null: all patients, of whom some may have trained
    /// the model.
    /// </summary>
    public StudyUse? Study { get; init; }

    /// <summary>Gets the hashes of the studies whose purge deletes the output; empty outside a site.</summary>
    public ImmutableArray<string> PurgedWith { get; init; } = [];

    /// <summary>Gets the column with the hospital of new patients, who are then judged by hospital; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? SiteColumn { get; init; }

    /// <summary>Gets whether the map was made from a command's options, so that no remedy can name it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasDerivedMap { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads => [.. base.Reads, .. Models.Reads];
}
