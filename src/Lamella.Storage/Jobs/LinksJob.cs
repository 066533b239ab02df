using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Takes the inventory of a folder of slides before their extraction, without decoding a picture. Paths are absolute.</summary>
/// <param name="Tables">The sheets or files, of which one names the slides; empty for none.</param>
/// <param name="SlideColumn">The column with the slides; null for the one that fits most of them.</param>
internal sealed record LinksJob(string Slides, ImmutableArray<TableMap> Tables, string? SlideColumn) : JobSpec
{
    public static JobAnswer<SlideLinks> Answer { get; } = new();

    /// <summary>Gets the store of the extraction, which may not exist yet.</summary>
    public string? Store { get; init; }

    /// <inheritdoc cref="SlidesJob.Overrides"/>
    public string? Overrides { get; init; }

    /// <inheritdoc cref="SlidesJob.Owners"/>
    public ImmutableSortedDictionary<string, string>? Owners { get; init; }

    /// <inheritdoc cref="SlidesJob.Withdrawn"/>
    public IReadOnlyList<string>? Withdrawn { get; init; }

    [JsonIgnore]
    public override IEnumerable<string> Reads =>
        new[] { Slides, Overrides, Directory.Exists(Store) ? Store : null }.OfType<string>().Concat(Tables.Select(table => table.File));

    /// <summary>Creates the job for an extraction from a folder.</summary>
    /// <param name="sheets">The tables to choose from; null for the extraction's own.</param>
    public static LinksJob For(SlidesJob extraction, ImmutableArray<TableMap>? sheets = null)
    {
        ImmutableArray<TableMap> own = extraction.TableEntry is { } table ? [table] : [];
        return new LinksJob(extraction.Slides, sheets ?? own, extraction.SlideColumn)
        {
            Store = extraction.Store,
            Overrides = extraction.Overrides,
            Owners = extraction.Owners,
            Withdrawn = extraction.Withdrawn,
        };
    }
}

/// <param name="Table">The place of the table that names the slides, among those of the job.</param>
internal sealed record SlideLinks(int Table, Inventory Inventory);
