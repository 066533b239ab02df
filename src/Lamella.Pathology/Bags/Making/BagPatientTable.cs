namespace Lamella.Pathology;

/// <summary>
/// Writes <c>patients.csv</c>: <c>patient</c>, <c>tiles</c> (rows of the bag), copied columns and, if requested, <c>positive_share</c> and
/// <c>outcome</c>.
/// </summary>
internal static class BagPatientTable
{
    public const string FileName = "patients.csv";

    public sealed record Row(string Patient, int Tiles, IReadOnlyList<(string Column, string Value)> Carried, double? PositiveShare,
        int? Outcome);

    public static string Write(string folder, IEnumerable<Row> rows)
    {
        var all = rows.ToArray();
        var text = new StringBuilder();
        if (all.Length > 0)
            Line(text, Cells(all[0], (column, _) => column));
        foreach (var row in all)
            Line(text, Cells(row, (_, value) => value));
        var path = Path.Combine(folder, FileName);
        DurableFile.ReplaceText(path, text.ToString());
        return path;
    }

    private static IEnumerable<string> Cells(Row row, Func<string, string, string> pick)
    {
        yield return pick("patient", row.Patient);
        yield return pick("tiles", row.Tiles.ToString());
        foreach (var (column, value) in row.Carried)
            yield return pick(column, value);
        if (row.PositiveShare is { } share)
            yield return pick("positive_share", share.ToString("R"));
        if (row.Outcome is { } outcome)
            yield return pick("outcome", outcome.ToString());
    }

    private static void Line(StringBuilder text, IEnumerable<string> cells) =>
        text.AppendJoin(',', cells.Select(CsvCell.Write)).Append('\n');
}
