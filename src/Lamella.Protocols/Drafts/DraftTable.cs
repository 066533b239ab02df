using System.Collections.Frozen;

namespace Lamella.Protocols;

/// <summary>What a protocol is drafted from: the columns of a hospital's table.</summary>
/// <param name="File">Name of the table, as the map will name it.</param>
/// <param name="Site">Name of the hospital if each has its own table; otherwise empty.</param>
/// <param name="Bags">Folder of the patients' feature bags, as the map will name it; empty: a study without slides.</param>
/// <param name="Slides">Table that links slides to patients if the bags are named after slides, as the map will name it; otherwise
/// empty.</param>
internal sealed record DraftTable(string File, ImmutableArray<DraftColumn> Columns, string Site = "", string Bags = "", string Slides = "")
{
    /// <summary>Gets the sheet of a workbook; empty for text.</summary>
    public string Sheet { get; init; } = "";

    /// <summary>Gets the separator of text; null for a workbook.</summary>
    public char? Separator { get; init; }

    /// <summary>Gets the likely cause if a column is not found, after a line break; empty for none.</summary>
    internal string EncodingAdvice { get; init; } = "";

    /// <summary>Gets the line of the column names; null if nothing stands above them.</summary>
    public int? HeaderRow { get; init; }

    /// <summary>Gets further tables or sheets of the same patients, which add columns.</summary>
    public ImmutableArray<JoinedTable> Joined { get; init; } = [];

    /// <summary>Gets its own columns, and those of the joined tables.</summary>
    internal IEnumerable<DraftColumn> AllColumns => Columns.Concat(Joined.SelectMany(joined => joined.Table.Columns));

    /// <summary>Gets how its cells were read, once <see cref="TableCleaner"/> has made them plain.</summary>
    internal CellDecisions Decisions { get; init; } = new();

    /// <summary>Gets the table that <see cref="Slides"/> names; null without a slide store.</summary>
    internal DraftTable? Store { get; init; }

    internal SelectedSlides Selection { get; init; } = new();

    /// <summary>Gets what bags of another program say of how they were made; null for Lamella's own.</summary>
    public FeatureContract? Declared { get; init; }

    /// <summary>Gets the patients to whom <see cref="Slides"/> links slides.</summary>
    public IReadOnlySet<string> LinkedPatients { get; init; } = FrozenSet<string>.Empty;

    /// <summary>Gets some names of the files in its folder of slides or features.</summary>
    internal ImmutableArray<string> FileNames { get; init; } = [];

    /// <summary>Gets the marker that all slides' names state in place of the routine stain; null for none.</summary>
    internal string? NamedStain { get; init; }

    /// <summary>Gets the kind of specimen that all slides' names state; null for none.</summary>
    internal string? NamedSpecimen { get; init; }

    /// <inheritdoc cref="SiteMap.SlideKinds"/>
    internal SlideChoice? SlideKinds { get; init; }

    /// <inheritdoc cref="SiteMap.Owners"/>
    internal ImmutableDictionary<string, string> Owners { get; init; } = [];

    /// <summary>Gets the column that names the bags; empty if the ids do, and null to tell by <see cref="BagNames"/>.</summary>
    internal string? BagColumn { get; init; }

    /// <summary>Gets the names of the bags without their ending, or as the table spells them.</summary>
    public IReadOnlySet<string> BagNames { get; init; } = FrozenSet<string>.Empty;

    /// <summary>Gets a column that the draft does not see, with those of its values that these rows have; null for none.</summary>
    internal KeyValuePair<string, List<string>>? Filter { get; init; }

    /// <summary>Gets the table with some of its rows, which may repeat.</summary>
    internal DraftTable WithRows(List<int> rows)
    {
        ImmutableArray<string> Pick(ImmutableArray<string> cells) => [.. rows.Select(row => cells[row])];
        var picked = Columns.Select(c => c with { Cells = Pick(c.Cells), Written = c.Written is { } cells ? Pick(cells) : null });
        return this with { Columns = [.. picked] };
    }
}

/// <summary>A column with the text of its cells.</summary>
/// <param name="Name">Header.</param>
/// <param name="Cells">Cells in row order, trimmed.</param>
internal sealed record DraftColumn(string Name, ImmutableArray<string> Cells)
{
    /// <summary>Gets the unit that its cells stated; empty for none.</summary>
    internal string Unit { get; init; } = "";

    /// <summary>Gets its codes where an option has decided them; null if its cells do.</summary>
    internal string[]? Codes { get; init; }

    /// <summary>Gets the outcome's cells before any were translated or read as missing; null for other columns.</summary>
    internal ImmutableArray<string>? Written { get; init; }

    /// <summary>Gets why it is unclear whose cells these are; null if that is clear.</summary>
    internal string? JoinDoubt { get; init; }

    /// <summary>Gets whether an option has made it a number, however few values it has.</summary>
    internal bool IsNumber { get; init; }
}

/// <summary>A table that adds columns to another.</summary>
/// <param name="Patient">Its column with the patient's id.</param>
internal sealed record JoinedTable(DraftTable Table, string Patient);
