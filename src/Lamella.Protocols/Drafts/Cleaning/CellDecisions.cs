namespace Lamella.Protocols;

/// <summary>What a draft decided about a table's cells. It goes into the map, which stays at the hospital.</summary>
internal sealed class CellDecisions
{
    /// <summary>The spellings that were replaced by another one of the same code.</summary>
    private readonly List<(string Column, string Spelling, string Code)> merged = [];

    /// <summary>Gets the decimal mark of each column with ambiguous numbers, and one of those.</summary>
    public Dictionary<string, (char Mark, string Cell)> Marks { get; } = [];

    /// <summary>Gets, for each column, cells and what they are read as.</summary>
    public Dictionary<string, SortedDictionary<string, string>> Codes { get; } = [];

    /// <summary>Gets, for each column, the odd cells that are read as missing.</summary>
    public Dictionary<string, SortedSet<string>> Missing { get; } = [];

    /// <summary>Gets those of the <see cref="Missing"/> cells that are codes of patients outside the study.</summary>
    public HashSet<string> OmittedCodes { get; } = [];

    /// <summary>Gets, for each column, the cells that were rewritten as plain numbers.</summary>
    public Dictionary<string, ILookup<string, string>> Spellings { get; } = [];

    /// <summary>Gets the columns that are calculated from others.</summary>
    public Dictionary<string, TimeColumns> Times { get; } = [];

    /// <summary>Gets the cells that mean the event for so few patients that no protocol may quote them.</summary>
    public HashSet<string> RareEvents { get; } = [];

    /// <summary>Gets the survival times that cannot be right, one for each row.</summary>
    public List<string> ImpossibleTimes { get; } = [];

    /// <summary>Gets or sets the order of day and month where only the table's other dates tell it; else empty.</summary>
    public string Dates { get; set; } = "";

    /// <summary>Gets or sets the number of rows without a patient's id.</summary>
    public int Nameless { get; set; }

    /// <summary>Gets whether a number is read as everybody would expect: with a decimal point.</summary>
    public static bool IsPlain((char Mark, string Cell) number) => number.Mark == '.' && number.Cell.Contains('.');

    /// <summary>Reads some cells as missing, with the spellings that were merged into them.</summary>
    public void ReadAsMissing(string column, IEnumerable<string> cells)
    {
        foreach (var cell in cells)
        {
            Missing.TryAdd(column, new(StringComparer.Ordinal));
            Missing[column].Add(cell);
            foreach (var spelling in ListSpellings(column, cell))
            {
                Missing[column].Add(spelling);
                Codes.GetValueOrDefault(column)?.Remove(spelling);
            }
        }

        if (Codes.GetValueOrDefault(column) is { Count: 0 })
            Codes.Remove(column);
    }

    /// <summary>Reads a cell as a code, with the spellings that were merged into the cell.</summary>
    public void Translate(string column, string cell, string code)
    {
        Codes.TryAdd(column, new(StringComparer.Ordinal));
        foreach (var spelling in ListSpellings(column, cell).Append(cell))
            Codes[column][spelling] = code;
    }

    /// <summary>Reads a cell as another spelling of its code. Later decisions about that code apply to both.</summary>
    public void MergeSpelling(string column, string spelling, string code)
    {
        Translate(column, spelling, code);
        merged.Add((column, spelling, code));
    }

    /// <summary>Finds the code into which a spelling was merged; null if it was not.</summary>
    public string? FindMergedCode(string column, string spelling) =>
        merged.Find(entry => entry.Column == column && CodeNormaliser.KeyOf(entry.Spelling) == CodeNormaliser.KeyOf(spelling)).Code;

    /// <summary>Lists the codes into which a column's spellings were merged, and which no later decision has translated.</summary>
    public List<string> ListMergedCodes(string column)
    {
        var translations = Codes.GetValueOrDefault(column) ?? [];
        var own = merged.Where(entry => entry.Column == column && translations.GetValueOrDefault(entry.Spelling) == entry.Code);
        return [.. own.Select(entry => entry.Code).Distinct()];
    }

    private IEnumerable<string> ListSpellings(string column, string code) =>
        merged.Where(entry => entry.Column == column && entry.Code == code).Select(entry => entry.Spelling);
}
