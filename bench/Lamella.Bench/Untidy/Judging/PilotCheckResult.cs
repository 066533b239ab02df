namespace Lamella.Bench;

/// <summary>A line of a pilot's inventory.</summary>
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

/// <summary>What a user sees of a pilot's first step.</summary>
/// <param name="Summary">The printed text.</param>
internal sealed record PilotCheckResult(string Summary)
{
    /// <summary>Gets the inventory; empty if the command stopped.</summary>
    public IReadOnlyList<InventoryLine> Inventory { get; init; } = [];

    /// <summary>Gets the error and the remedy with which the command stopped; null if it did not.</summary>
    public string? Stop { get; init; }

    /// <summary>Gets the unexpected exception; null for none.</summary>
    public string? Crash { get; init; }
}
