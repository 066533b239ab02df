namespace Lamella.Bench;

/// <summary>A row of a file of predictions.</summary>
/// <param name="Outcome">The class's number, the measured number, or 1 for an event.</param>
internal sealed record TestedPatient(double Outcome, double? Time, IReadOnlyList<double> Scores)
{
    private const string OutOfFold = "out-of-fold";

    public string Id { get; init; } = "";

    public string Hospital { get; init; } = "";

    public long Seed { get; init; }

    /// <summary>Gets the fold, or a further number for the released model; empty without cross-validation.</summary>
    public string Fold { get; init; } = "";

    /// <summary>Gets whether the patient is cross-validated in a study that also has a test set.</summary>
    public bool IsOutOfFold { get; init; }

    /// <summary>Reads an arm's predictions for tested patients, under all seeds.</summary>
    public static List<TestedPatient> ReadAll(string results, string arm)
    {
        var folder = Path.Combine(results, "predictions");
        if (!Directory.Exists(folder))
            return [];

        // A private study writes the same file under two names.
        var files = Directory.GetFiles(folder, arm + "-*.csv").DistinctBy(File.ReadAllText);
        var rows = files.SelectMany(PlainCsv.Read);
        return [.. rows.Where(row => row["split"] is "test" or OutOfFold).Select(Parse)];
    }

    private static TestedPatient Parse(OrderedDictionary<string, string> row)
    {
        var scores = row.Where(cell => cell.Key.StartsWith("score", StringComparison.Ordinal)).Select(cell => double.Parse(cell.Value));
        return new(double.Parse(row["outcome"]), row.TryGetValue("time", out var time) ? double.Parse(time) : null, [.. scores])
        {
            Id = row["id"],
            Hospital = row["site"],
            Seed = long.Parse(row["seed"]),
            Fold = row.GetValueOrDefault("fold", ""),
            IsOutOfFold = row["split"] == OutOfFold,
        };
    }
}
