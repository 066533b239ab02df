using Microsoft.VisualBasic.FileIO;

namespace Lamella.Evidence;

/// <summary>
/// Reads and writes predictions as CSV (UTF-8, RFC 4180, numbers in shortest round-trip form). Columns: id, site, split, arm, seed,
/// outcome, time (survival only), fold (where each has a model of its own), then score, or score_{class} for each class of a multiclass
/// task. The slide score follows in the same form. The file name contains the strategy.
/// </summary>
internal static class PredictionsCsv
{
    /// <summary>Folder of the predictions in the output folder.</summary>
    public const string FolderName = "predictions";

    private const string ScoreColumn = "score", FoldColumn = "fold", SlidePrefix = "slide_";
    private static readonly ImmutableArray<string> Leading = ["id", "site", "split", "arm", "seed", "outcome"];

    /// <summary>
    /// Gets the name of the file: <c>{arm}[-{strategy}]-seed{seed}.csv</c>. Characters other than a-z, A-Z, 0-9, '.', '_' and '-' become
    /// '-'; if that changes the strategy's name, eight digits of its hash keep it unique.
    /// </summary>
    public static string FileName(string arm, string? strategy, ulong seed) =>
        strategy is null ? $"{Plain(arm)}-seed{seed}.csv" : $"{Plain(arm)}-{PlainUnique(strategy)}-seed{seed}.csv";

    /// <summary>Writes the table atomically into <paramref name="folder"/> and returns its path.</summary>
    public static string Write(string folder, PredictionTable table, TaskSpec task)
    {
        var path = Path.Combine(folder, FileName(table.Arm, table.Strategy, table.Seed));
        var survival = task is SurvivalTask;
        IEnumerable<string> scores = task is MulticlassTask several ? several.Classes.Select(c => $"{ScoreColumn}_{c}") : [ScoreColumn];
        if (table.Rows.Any(row => !row.SlideScores.IsEmpty))
            scores = [.. scores, .. scores.Select(column => SlidePrefix + column)];
        DurableFile.Replace(path, stream =>
        {
            using var writer = new StreamWriter(stream, new UTF8Encoding(false), leaveOpen: true) { NewLine = "\n" };
            var hasFolds = table.Rows.Any(r => r.Group is not null);
            IEnumerable<string?> optional = [survival ? "time" : null, hasFolds ? FoldColumn : null];
            writer.WriteLine(Line([.. Leading, .. optional.OfType<string>(), .. scores]));
            foreach (var row in table.Rows)
            {
                IEnumerable<string> time = survival ? [Number(row.Time ?? float.NaN)] : [];
                string[] leading = [row.Id, row.Site.Value, row.Split, table.Arm, table.Seed.ToString(), Number(row.Outcome)];
                IEnumerable<string> fold = hasFolds ? [$"{row.Group}"] : [];
                writer.WriteLine(Line([.. leading, .. time, .. fold, .. row.Scores.Concat(row.SlideScores).Select(Number)]));
            }
        });
        return path;
    }

    /// <summary>Reads a file that <see cref="Write"/> wrote.</summary>
    /// <param name="strategy">The strategy of a federated arm; the columns do not contain it.</param>
    /// <exception cref="LamellaException">
    /// The file is missing (<see cref="ErrorCodes.FileMissing"/>) or invalid (<see cref="ErrorCodes.ResultsUnreadable"/>).
    /// </exception>
    public static PredictionTable Read(string path, string? strategy = null)
    {
        if (!File.Exists(path))
            throw new LamellaException(ErrorCodes.FileMissing, $"{path} does not exist.", "Use the output folder of a finished study.");
        var records = ReadRecords(path);
        if (records.Count == 0 || !records[0].Take(Leading.Length).SequenceEqual(Leading))
            throw Unreadable(path, 1, $"the columns must begin with {string.Join(",", Leading)}");
        var header = records[0];
        var hasTime = header.Contains("time");
        var hasFolds = header.Contains(FoldColumn);
        var firstScore = Leading.Length + (hasTime ? 1 : 0) + (hasFolds ? 1 : 0);
        var endOfScores = header.Count(column => !column.StartsWith(SlidePrefix, StringComparison.Ordinal));
        var rows = ImmutableArray.CreateBuilder<PredictionRow>(records.Count - 1);
        for (var i = 1; i < records.Count; i++)
        {
            var r = records[i];
            if (r.Length != header.Length || !SiteId.IsValid(r[1]))
                throw Unreadable(path, i + 1, $"expected {header.Length} fields and a site id, found {r.Length} fields");
            float Field(int column) => float.TryParse(r[column], NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
                ? value
                : throw Unreadable(path, i + 1, $"'{r[column]}' in column {header[column]} is not a number");
            var scores = ImmutableArray.CreateBuilder<float>(endOfScores - firstScore);
            for (var column = firstScore; column < endOfScores; column++)
                scores.Add(Field(column));
            rows.Add(new PredictionRow(r[0], new SiteId(r[1]), r[2], Field(5), hasTime ? Field(6) : null, scores.ToImmutable())
            {
                Group = hasFolds ? (int)Field(firstScore - 1) : null,
                SlideScores = [.. Enumerable.Range(endOfScores, header.Length - endOfScores).Select(Field)],
            });
        }

        if (records.Count < 2)
            throw Unreadable(path, 1, "the file has no rows");
        return ulong.TryParse(records[1][4], NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? new PredictionTable(records[1][3], strategy, seed, rows.ToImmutable())
            : throw Unreadable(path, 2, $"'{records[1][4]}' is not a seed");
    }

    /// <summary>Uses the runtime's parser, because the programs that reach the network have no package that reads tables.</summary>
    private static List<string[]> ReadRecords(string path)
    {
        using var parser = new TextFieldParser(new StringReader(File.ReadAllText(path))) { Delimiters = [","], TrimWhiteSpace = false };
        var records = new List<string[]>();
        try
        {
            while (parser.ReadFields() is { } fields)
                records.Add(Array.ConvertAll(fields, CsvCell.Read));
        }
        catch (MalformedLineException)
        {
            throw Unreadable(path, records.Count + 1, "the quotes do not match");
        }

        return records;
    }

    private static LamellaException Unreadable(string path, int line, string what) =>
        new(ErrorCodes.ResultsUnreadable, $"{path}, record {line}: {what}.", "Restore the file, or repeat the study "
            + "with an empty output folder.");

    private static string Line(IEnumerable<string> fields) => string.Join(',', fields.Select(CsvCell.Write));

    private static string Number(float value) => value.ToString("R");

    private static string Plain(string name) =>
        string.Concat(name.Select(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '_' or '-' ? c : '-'));

    private static string PlainUnique(string name)
    {
        var plain = Plain(name);
        return plain == name ? name : $"{plain}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..8]}";
    }
}
