using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>Outlines a table, so that a person can match its columns and codes to a study's.</summary>
/// <param name="Table">Its full path.</param>
internal sealed record TableJob(string Table) : JobSpec
{
    [JsonIgnore]
    public override IEnumerable<string> Reads => [Table];
}

/// <summary>The result of a <see cref="TableJob"/>. It contains no row.</summary>
internal sealed record TableOutline(int Rows, ImmutableArray<ColumnOutline> Columns);

/// <summary>Outlines a column. Cells are listed only where they repeat, so that names and ids are not.</summary>
/// <param name="IsUnique">Whether every row has a cell of its own.</param>
/// <param name="Codes">Its different cells; empty if there are many.</param>
/// <param name="Words">Those of its cells that are not numbers, if most are; otherwise empty.</param>
internal sealed record ColumnOutline(string Name, bool IsUnique, ImmutableArray<string> Codes, ImmutableArray<string> Words);
