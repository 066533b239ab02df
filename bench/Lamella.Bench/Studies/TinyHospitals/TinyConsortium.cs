using Row = System.Collections.Generic.OrderedDictionary<string, string>;

namespace Lamella.Bench;

/// <summary>
/// Selects a few patients of each TCGA hospital, so that deaths are common at every second hospital and rare at the others. Recognising
/// the hospital then predicts survival. All remaining patients form one external hospital.
/// </summary>
internal sealed class TinyConsortium
{
    public const string External = "remaining";

    /// <summary>The most patients of a hospital with its common outcome, and with its rare one.</summary>
    private const int MaxCommon = 14, MaxRare = 3;

    private static readonly string[] Columns = ["case_id", "slide_id", "age", "is_female", "survival_months", "censorship"];

    private readonly Row[] patients;
    private readonly List<Row> selected = [];
    private readonly ulong seed;

    public TinyConsortium(string table, ulong seed)
    {
        this.seed = seed;
        patients = [.. PlainCsv.Read(table).Where(row => !row.ContainsValue("")).DistinctBy(row => row["case_id"])];
        TrueHospitals = patients.ToDictionary(row => row["case_id"], row => row["hospital"]);
        new RandomStream(seed, "patients", Purposes.Synthetic, 0).Shuffle(patients.AsSpan());
        foreach (var (index, hospital) in patients.GroupBy(row => row["hospital"]).OrderBy(hospital => hospital.Count()).Index())
        {
            var hasCommonOutcome = hospital.ToLookup(row => double.Parse(row["censorship"]) != index % 2);
            selected.AddRange(hasCommonOutcome[true].Take(MaxCommon));
            selected.AddRange(hasCommonOutcome[false].Take(MaxRare));
        }
    }

    /// <summary>Gets the hospital that made each patient's slide.</summary>
    public Dictionary<string, string> TrueHospitals { get; }

    /// <param name="isDealt">Whether the selected patients are dealt at random into hospitals of the same sizes.</param>
    public void Write(string table, bool isDealt)
    {
        var hospitals = selected.Select(row => row["hospital"]).ToArray();
        if (isDealt)
            new RandomStream(seed, "hospitals", Purposes.Synthetic, 0).Shuffle(hospitals.AsSpan());
        List<string> lines = [$"{string.Join(',', Columns)},hospital"];
        lines.AddRange(selected.Zip(hospitals, FormatLine));
        lines.AddRange(patients.Except(selected).Select(row => FormatLine(row, External)));
        File.WriteAllLines(table, lines);
    }

    private static string FormatLine(Row row, string hospital) => $"{string.Join(',', Columns.Select(column => row[column]))},{hospital}";
}
