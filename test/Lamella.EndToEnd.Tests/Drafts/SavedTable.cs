namespace Lamella.EndToEnd.Tests;

/// <summary>One table of survival at two hospitals, saved in ordinary ways that a seed draws. Seed 0 is the clean one.</summary>
internal sealed class SavedTable(ulong seed)
{
    private static readonly string[] Names = ["patient_id", "hospital", "age", "ki67", "ldh", "her2", "grade", "surgery", "end", "status"];

    private readonly RandomStream chance = new(seed, "", "saved-table", 0);

    /// <summary>Writes the table.</summary>
    /// <returns>The options of <c>study new</c>.</returns>
    public string[] Write(string folder)
    {
        var (isWorkbook, hasComma, hasVisits, hasDates) = (Is(), Is(), Is(), Is());
        var (gap, thousands, percent) = (Pick("", "NA", "#N/A", "'--", "[Not Available]", "unbekannt"), Is(), Pick("", "%", " %"));
        var date = Pick("yyyy-MM-dd", "dd.MM.yyyy", "M/d/yyyy", "serial");
        var (dead, alive) = (Pick("1", "Dead", "1:DECEASED"), Pick("0", "Alive"));
        var facts = new RandomStream(1, "", "patients", 0);
        List<string[]> rows = [];
        for (var i = 0; i < 120; i++)
        {
            var start = new DateOnly(2015, 1, 1).AddDays(facts.NextInt(900));
            var (days, dies) = (30 + facts.NextInt(2000), facts.NextInt(2) == 0);
            string[] row =
            [
                $"P{i:000}", Spell(i % 2 == 0 ? "North" : "South"), i == 5 ? Pick(gap, "999", "see letter") : $"{30 + facts.NextInt(55)}",
                i % 17 == 3 ? gap : Number((facts.NextInt(800) / 10.0).ToString("0.0")) + percent,
                Number((150 + facts.NextInt(1200)).ToString(thousands ? "#,0" : "0")), new[] { "-", "+", "++" }[facts.NextInt(3)],
                Spell(new[] { "high", "low" }[facts.NextInt(2)]), Date(start), hasDates ? Date(start.AddDays(days)) : $"{days}",
                dies ? dead : alive,
            ];
            rows.AddRange(hasVisits ? [[.. row[..8], "", ""], [row[0], .. Enumerable.Repeat("", 7), .. row[8..]]] : [row]);
        }

        if (Is())
            rows.Reverse();
        rows.Insert(0, [.. Names.Select(n => n == "surgery" ? "surgery_date" : n == "end" && hasDates ? "end_date" : n)]);
        rows.InsertRange(0, Is() ? [Line("Cohort of 2024"), Line("")] : Is() ? [Line("# exported on Monday")] : []);
        rows.AddRange(Is() ? [["Total", "", "6900", .. Line("")[3..]]] : []);
        var file = Path.Combine(folder, isWorkbook ? "table.xlsx" : "table.csv");
        if (isWorkbook)
            WorkbookFile.Write(file, ("Legend", [["her2", "score"]]), ("Data", rows.Select(row => Array.ConvertAll(row, Typed))));
        else
            WriteText(file, rows);
        return ["--table", file, "--site", "hospital", "--event", "status", "--time", hasDates ? "end_date" : "end"];

        string Number(string text) => hasComma ? text.Replace(',', '_').Replace('.', ',').Replace('_', '.') : text;

        string Date(DateOnly day) => date == "serial" ? $"{day.ToDateTime(default).ToOADate()}" : day.ToString(date);
    }

    private static object Typed(string cell) => int.TryParse(cell, out var number) ? number : cell;

    private static string[] Line(string first) => [first, .. Enumerable.Repeat("", Names.Length - 1)];

    private void WriteText(string file, List<string[]> rows)
    {
        var separator = Pick(",", ";", "\t");
        var lines = rows.Select(row => string.Join(separator, row.Select(c => c.Contains(separator) ? $"\"{c}\"" : c)));
        File.WriteAllText(file, string.Join(Pick("\n", "\r\n"), lines), Pick(new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode));
    }

    private string Spell(string word) => Pick(word, word, word, word, word, word.ToUpperInvariant(), $" {word}\u00a0");

    private bool Is() => Pick(false, true);

    private T Pick<T>(params T[] ways) => ways[seed == 0 ? 0 : chance.NextInt(ways.Length)];
}
