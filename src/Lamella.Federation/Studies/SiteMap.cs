using System.Text.Json.Serialization;

namespace Lamella.Federation;

/// <summary>
/// Maps a site's own files to the study's variables. It stays at the site. Paths are relative to the site's data folder. An unmapped
/// variable is read from the column of the same name.
/// </summary>
internal sealed record SiteMap
{
    /// <summary>Gets the patient tables, joined by patient; the first one lists the patients, the others add columns.</summary>
    public required ImmutableArray<TableMap> Tables { get; init; }

    /// <summary>Gets the filter: rows are used if every named column has one of its values; empty: all rows.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> Where { get; init; } =
        ImmutableDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>Gets the choice of slides by the words in their names; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal SlideChoice? SlideKinds { get; init; }

    /// <summary>Gets the column of each variable.</summary>
    public ImmutableDictionary<string, string> Columns { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>Gets, for each variable, the study's code of each of the site's codes.</summary>
    public ImmutableDictionary<string, ImmutableDictionary<string, string>> Codes { get; init; } =
        ImmutableDictionary<string, ImmutableDictionary<string, string>>.Empty;

    /// <summary>Gets the values that mean "unknown" in every column, besides empty cells.</summary>
    public ImmutableArray<string> Missing { get; init; } = [];

    /// <summary>Gets, for each variable, further cells that mean "unknown".</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> MissingIn { get; init; } =
        ImmutableDictionary<string, ImmutableArray<string>>.Empty;

    /// <summary>Gets the variables that are calculated from several columns, such as survival from two dates.</summary>
    public ImmutableDictionary<string, TimeColumns> Times { get; init; } = ImmutableDictionary<string, TimeColumns>.Empty;

    /// <summary>Gets, for each number in another unit, how it is converted to the study's.</summary>
    public ImmutableDictionary<string, UnitConversion> Convert { get; init; } = ImmutableDictionary<string, UnitConversion>.Empty;

    /// <summary>
    /// Gets the variables whose columns are right, although there is a <see cref="DataDoubt"/> about them, and the checks of the data
    /// that a person has settled.
    /// </summary>
    public ImmutableArray<string> Confirmed { get; init; } = [];

    /// <summary>Gets the variables that the hospital has not recorded; they are missing for every patient.</summary>
    public ImmutableArray<string> Absent { get; init; } = [];

    /// <summary>Gets the variables that have the same code for all patients and slides, and need no column; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableDictionary<string, string>? Always { get; init; }

    /// <summary>Gets the column that separates training and test patients; null if the protocol draws the split.</summary>
    public SplitColumn? Split { get; init; }

    /// <summary>Gets the table of slides and their patients; null if the patients' ids are in the bags' names.</summary>
    public SlideTableMap? Slides { get; init; }

    /// <summary>Gets the folder with the bags; empty when the study uses none.</summary>
    public string Bags { get; init; } = "";

    /// <summary>Gets the patient whom a person has given to a bag, by the bag's file name; null for none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableDictionary<string, string>? Owners { get; init; }

    /// <summary>Gets the slides of another program's bags, by the bags' names. Null outside a job that shows tiles.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableSortedDictionary<string, PlacedSlide>? Placed { get; init; }

    /// <summary>Gets the contract of bags whose files do not contain one (CLAM, TRIDENT, STAMP); null: such bags are rejected.</summary>
    public FeatureContract? DeclaredContract { get; init; }

    /// <summary>Gets the limit on training rows, for trials; null: all.</summary>
    public TrainingLimit? Limit { get; init; }

    /// <summary>
    /// Gets the patients to exclude after the split into training and test sets. The site's cohort sets it, not the map's file.
    /// </summary>
    public ImmutableArray<string> Without { get; init; } = [];

    internal bool HasNoColumnFor(string variable) => Absent.Contains(variable) || Always?.ContainsKey(variable) is true;
}

/// <summary>A table in delimited text or a workbook. What is not given is detected.</summary>
/// <param name="File">Path relative to the site's data folder.</param>
/// <param name="Patient">Column with the patient's id, kept as text.</param>
/// <remarks>Stored jobs have a further key, <c>isLiteral</c>, which is skipped.</remarks>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record TableMap(string File, string Patient)
{
    /// <summary>Gets the separator: <c>,</c>, <c>;</c> or tab; null: detected.</summary>
    public char? Separator { get; init; }

    /// <summary>Gets the decimal mark: <c>.</c> or <c>,</c>; null: detected.</summary>
    public char? Decimal { get; init; }

    /// <summary>Gets the encoding, such as <c>shift_jis</c>; empty: UTF-8, else Windows-1252.</summary>
    public string Encoding { get; init; } = "";

    /// <summary>Gets the sheet of a workbook; empty: the largest.</summary>
    public string Sheet { get; init; } = "";

    /// <summary>Gets the line with the column names, from 1; null: detected.</summary>
    public int? HeaderRow { get; init; }

    /// <summary>Gets how <c>03/04/2020</c> is read: <c>dmy</c> or <c>mdy</c>; empty: detected.</summary>
    public string Dates { get; init; } = "";
}

/// <summary>The columns from which a time is calculated.</summary>
/// <param name="To">Columns of which the first known one counts, such as death and last contact.</param>
/// <param name="From">The column with the first date: the time is in days since. Empty: <paramref name="To"/> hold the time itself.</param>
internal sealed record TimeColumns(ImmutableArray<string> To, string From = "");

/// <summary>A column that separates training and test patients.</summary>
/// <param name="Train">Its values for training rows.</param>
/// <param name="Test">Its values for test rows. Rows with other values are excluded, with a note.</param>
internal sealed record SplitColumn(string Column, ImmutableArray<string> Train, ImmutableArray<string> Test);

/// <summary>A table of slides and their patients.</summary>
/// <param name="File">A table, relative to the site's data folder.</param>
/// <param name="Slide">Column with the slide's name: its bag is <c>{slide}.h5</c>.</param>
/// <param name="Patient">Column with the patient's id.</param>
internal sealed record SlideTableMap(string File, string Slide, string Patient);

/// <summary>Limits training to a random selection of rows.</summary>
/// <param name="Train">Number of rows.</param>
/// <param name="Positives">Number of them in the positive class; null: as drawn.</param>
internal sealed record TrainingLimit(int Train, int? Positives = null);
