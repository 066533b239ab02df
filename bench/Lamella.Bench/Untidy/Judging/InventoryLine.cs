namespace Lamella.Bench;

/// <summary>A line of an inventory.</summary>
internal sealed record InventoryLine(IReadOnlyDictionary<string, string> Cells)
{
    public bool IsRow => Cells["kind"] == "row";

    public string Source => ReadText("source");

    /// <summary>Gets the number of a row's line, or the path of a file.</summary>
    public string Place => IsRow ? Cells["line"] : Source;

    public string Patient => Cells["patient"];

    public string Outcome => ReadText("outcome");

    public string Time => Cells["time"];

    public bool IsUsed => Cells["used"] == "yes";

    public string Reason => Cells["reason"];

    public override string ToString() => $"{Cells["kind"]} {Place}";

    /// <summary>An apostrophe keeps a spreadsheet from reading a text such as @Recycle as a formula.</summary>
    private string ReadText(string column) => Cells[column] is ['\'', '@' or '+' or '-' or '=', ..] ? Cells[column][1..] : Cells[column];
}
