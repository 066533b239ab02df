using System.Text.RegularExpressions;

namespace Lamella.Bench;

/// <summary>A patient's row in a file of predictions.</summary>
/// <param name="Value">Null if the cell is empty.</param>
internal sealed record StatedRisk(string Patient, double? Value, string Warnings);

/// <summary>What a user sees of a command, in its output and in its files.</summary>
/// <param name="Summary">The printed text.</param>
internal sealed record UntidyResult(string Summary)
{
    /// <summary>Gets the inventory; empty if the command stopped.</summary>
    public IReadOnlyList<InventoryLine> Inventory { get; init; } = [];

    /// <summary>Gets the risks; empty if the command wrote none.</summary>
    public IReadOnlyList<StatedRisk> Risks { get; init; } = [];

    /// <summary>Gets the error and the remedy with which the command stopped; null if it did not.</summary>
    public string? Stop { get; init; }

    /// <summary>Gets the unexpected exception; null for none.</summary>
    public string? Crash { get; init; }

    public bool IsFinished => Stop is null && Crash is null;

    /// <summary>Gets the printed headline's AUC or C-index; null if there is none.</summary>
    public double? Figure
    {
        get
        {
            var headline = Regex.Match(Summary, @"(?:AUC|C-index)\s+(\d\.\d+)");
            return headline.Success ? double.Parse(headline.Groups[1].Value) : null;
        }
    }

    /// <summary>Reads the folder of a pilot or a validation.</summary>
    public static UntidyResult OfStudy(TypedCommand command, string folder)
    {
        if (command.Exit != 0)
            return OfFailure(command);

        var tested = TestedPatient.ReadAll(Path.Combine(folder, "results"), arm: "federated");
        return new UntidyResult(command.Output)
        {
            Inventory = ReadInventory(folder),
            Risks = tested.ConvertAll(patient => new StatedRisk(patient.Id, patient.Scores[0], Warnings: "")),
        };
    }

    public static UntidyResult OfPrediction(TypedCommand command, string folder)
    {
        if (command.Exit != 0)
            return OfFailure(command);

        return new UntidyResult(command.Output)
        {
            Inventory = ReadInventory(Path.Combine(folder, "extracted")),
            Risks = PlainCsv.Read(Path.Combine(folder, "predictions.csv")).ConvertAll(ReadRisk),
        };
    }

    private static UntidyResult OfFailure(TypedCommand command)
    {
        if (command.HasCrashed)
            return new UntidyResult(command.Output) { Crash = command.Error };

        // What was printed before the error's code does not count as its cause, and neither does the link behind it.
        var error = Regex.Match(command.Output, @"^LML\d+ (.*?)(^More: |\z)", RegexOptions.Multiline | RegexOptions.Singleline);
        var stop = error.Success ? error.Groups[1].Value : command.Output;
        return new UntidyResult(command.Output) { Stop = stop.ReplaceLineEndings(" ") };
    }

    private static List<InventoryLine> ReadInventory(string folder) =>
        PlainCsv.Read(Path.Combine(folder, "inventory.csv")).ConvertAll(cells => new InventoryLine(cells));

    /// <summary>The second column has the risk, under a name that depends on the outcome.</summary>
    private static StatedRisk ReadRisk(OrderedDictionary<string, string> row)
    {
        var risk = row.GetAt(1).Value;
        return new StatedRisk(row["patient"], risk.Length == 0 ? null : double.Parse(risk), row["warnings"]);
    }
}
