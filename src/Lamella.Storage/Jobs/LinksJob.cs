using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Finds out which slides of a folder belong to which patient, without reading a picture. Paths are absolute.</summary>
/// <param name="Tables">The sheets or files, of which one names the slides.</param>
/// <param name="SlideColumn">The column with the slides; null for the one that fits most of them.</param>
internal sealed record LinksJob(string Slides, ImmutableArray<TableMap> Tables, string? SlideColumn) : JobSpec
{
    public static JobAnswer<SlideLinks> Answer { get; } = new();

    [JsonIgnore]
    public override IEnumerable<string> Reads => [Slides, .. Tables.Select(table => table.File)];
}

/// <param name="Table">The place of the table that names the slides, among those of the job.</param>
/// <param name="SlideColumn">Its column with the slides; empty if the patients' ids are in the slides' names.</param>
/// <param name="Unlinked">The files that belong to no row.</param>
internal sealed record SlideLinks(int Table, string SlideColumn, ImmutableArray<LinkedSlide> Linked, ImmutableArray<string> Unlinked);

/// <param name="Name">What the table calls it, or else its file's name.</param>
internal sealed record LinkedSlide(string File, string Patient, string Name);
