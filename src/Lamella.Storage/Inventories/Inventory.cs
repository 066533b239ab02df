using System.Text.Json.Serialization;

namespace Lamella.Storage;

/// <summary>
/// Puts every row of the tables and every file under a folder in exactly one place: used for a patient, or left out for a reason. It
/// names patients, so it stays with the data.
/// </summary>
internal sealed record Inventory(ImmutableArray<FoundRow> Rows, ImmutableArray<FoundFile> Files)
{
    public const string FileName = "inventory.csv";

    /// <summary>Gets the rows. A patient who has withdrawn consent is not named.</summary>
    public ImmutableArray<FoundRow> Rows { get; private init; } = [.. Rows.Select(Conceal)];

    /// <summary>Gets the files. Those of such a patient are only numbered, because their names may have her id.</summary>
    public ImmutableArray<FoundFile> Files { get; init; } = [.. Files.Select(Conceal)];

    /// <summary>Gets the columns with the patients' ids, one for each name that the tables use.</summary>
    public ImmutableArray<string> IdColumns { get; init; } = [];

    /// <summary>Gets the column that names the slides; empty if ids were found in the files' names, and null if unknown.</summary>
    public string? SlideColumn { get; init; }

    public ImmutableArray<InventoryDoubt> Doubts { get; init; } = [];

    /// <summary>Gets how the outcome is read; null outside a study.</summary>
    [JsonIgnore]
    public OutcomeReading? Outcome { get; init; }

    /// <summary>Gets the first used row of each patient.</summary>
    [JsonIgnore]
    public IEnumerable<FoundRow> Patients => Rows.Where(row => row.IsUsed).DistinctBy(row => (row.Hospital, row.Patient));

    /// <summary>Gets the warnings that a report repeats.</summary>
    [JsonIgnore]
    public IEnumerable<string> ReportWarnings => Doubts.Select(doubt => doubt.ForReport).OfType<string>().Distinct();

    /// <summary>Says more plainly why a map's filter leaves out some patients.</summary>
    public Inventory ExplainFilter(string reason, Func<string, bool> isAbout)
    {
        bool IsMeant(string usual, string patient) => usual == InventoryReasons.Filtered && isAbout(patient);

        var rows = Rows.Select(row => IsMeant(row.Reason, row.Patient) ? row with { Reason = reason } : row);
        var files = Files.Select(file => IsMeant(file.Reason, file.Patient) ? file with { Reason = reason } : file);
        return this with { Rows = [.. rows], Files = [.. files] };
    }

    /// <summary>Lists the doubts that stop nothing, each with its remedy.</summary>
    /// <inheritdoc cref="InventoryDoubt.DescribeRemedy" path="/param"/>
    public IEnumerable<string> ListWarnings(bool hasMap) =>
        Doubts.Where(doubt => !doubt.IsStop).Select(doubt => $"{doubt.Words} {doubt.DescribeRemedy(hasMap)}".TrimEnd());

    /// <summary>Creates one error from all doubts that stop the command; null without any.</summary>
    /// <inheritdoc cref="InventoryDoubt.DescribeRemedy" path="/param"/>
    public LamellaException? FindStop(bool hasMap)
    {
        var stops = Doubts.Where(doubt => doubt.IsStop).ToList();
        if (stops.Count == 0)
            return null;

        var words = string.Join('\n', stops.Select(stop => stop.Words));
        var remedies = string.Join('\n', stops.Select(stop => stop.DescribeRemedy(hasMap)).Distinct());
        var code = stops[0].OfColumn is null ? ErrorCodes.InventoryDoubtful : ErrorCodes.DataDoubtful;
        return new LamellaException(code, words, remedies);
    }

    /// <inheritdoc cref="InventoryDoubt.DescribeRemedy" path="/param"/>
    /// <exception cref="LamellaException">A doubt stops the command.</exception>
    public void RequireNoStop(bool hasMap)
    {
        if (FindStop(hasMap) is { } stop)
            throw stop;
    }

    /// <summary>Gets the inventory with every doubt as a warning, for work that has begun and so runs on.</summary>
    public Inventory WithoutStops() => this with { Doubts = [.. Doubts.Select(doubt => doubt with { IsStop = false })] };

    public Inventory WithoutColumnDoubts() => this with { Doubts = Doubts.RemoveAll(doubt => doubt.OfColumn is not null) };

    /// <summary>Writes the whole list as a table that only its owner can read.</summary>
    public void Write(string path)
    {
        var text = new StringBuilder("kind,source,line,hospital,patient,outcome,time,used,reason\n");
        foreach (var row in Rows)
            Add("row", row.Table, $"{row.Line}", row.Hospital, row.Patient, row.Outcome, row.Time, YesOrNo(row.IsUsed), row.Reason);
        foreach (var file in Files)
            Add("file", file.Path, "", "", file.Patient, "", "", YesOrNo(file.IsUsed), file.Reason);
        DurableFile.Replace(path, stream => stream.Write(Encoding.UTF8.GetBytes(text.ToString())));

        void Add(params string[] cells) => text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');

        static string YesOrNo(bool isUsed) => isUsed ? "yes" : "no";
    }

    private static FoundRow Conceal(FoundRow row) =>
        row.Reason == InventoryReasons.Withdrawn ? row with { Patient = $"withdrawn in line {row.Line}" } : row;

    private static FoundFile Conceal(FoundFile file, int place) =>
        file.Reason == InventoryReasons.Withdrawn ? new FoundFile($"withdrawn file {place + 1}") { Reason = file.Reason } : file;
}
