namespace Lamella.Bench;

/// <summary>All figures and risks of a study and its cohorts, under names that depend on no path and no cohort's name.</summary>
internal sealed class StudyFigures
{
    /// <summary>Sums over cohorts may differ in their last digits, because the cohorts' names decide their order.</summary>
    private const double Tolerance = 1e-9;

    private readonly OrderedDictionary<string, List<double>> figures = [];

    /// <summary>Reads a study's folder, and predicts the patients of each adjusted cohort with that cohort's folder.</summary>
    /// <exception cref="HistoryException">A cohort or a file is missing, or a command has failed.</exception>
    public static async Task<StudyFigures> ReadAsync(string study, List<ExpectedCohort> cohorts, HistoryTree tree, HistoryTerminal terminal)
    {
        var count = JudgedFolders.ListFolders(Path.Combine(study, "results", "cohorts")).Count;
        if (count != cohorts.Count)
            throw new HistoryException(HistoryError.OtherCohorts, $"The results in {study} have {count} cohorts, and not {cohorts.Count}.");

        var read = new StudyFigures();
        read.AddResults("", study);
        foreach (var (hospital, isAdjusted) in cohorts)
        {
            var validation = JudgedFolders.FindValidation(study, hospital);
            read.AddTables($"results of {hospital}: ", JudgedFolders.FindInResults(study, hospital));
            read.AddResults($"cohort {hospital}: ", validation);

            // A prediction costs as much as several studies, and without an adjustment it only repeats these risks.
            if (!isAdjusted)
                continue;
            var output = tree.PathOutside($"predictions-{terminal.Lines.Count}");
            await terminal.TypeAsync(HistoryWords.Predict(tree, validation, hospital, output));
            read.AddTable($"predicted for {hospital}: ", Path.Combine(output, "predictions.csv"));
        }

        return read;
    }

    /// <returns>The first difference in words; null if there is none.</returns>
    public string? FindDifference(StudyFigures fresh)
    {
        foreach (var name in fresh.figures.Keys.Union(figures.Keys))
        {
            var own = figures.GetValueOrDefault(name, []).Order().ToList();
            var other = fresh.figures.GetValueOrDefault(name, []).Order().ToList();
            if (own.Count != other.Count || own.Zip(other).Any(pair => Math.Abs(pair.First - pair.Second) > Tolerance))
                return $"{name} is [{string.Join(", ", own)}], but [{string.Join(", ", other)}] in a fresh project.";
        }

        return null;
    }

    private void AddResults(string prefix, string folder)
    {
        var findings = Path.Combine(folder, "results", "findings.json");
        if (!File.Exists(findings))
            throw new HistoryException(HistoryError.MissingFile, $"There is no {findings}.");

        AddTables(prefix, Path.Combine(folder, "results", "predictions"));

        // The public findings are rounded, which would hide a small difference.
        var exact = Path.Combine(folder, "results", "members-findings.json");
        using var document = JsonDocument.Parse(File.ReadAllText(File.Exists(exact) ? exact : findings));

        // A fresh project has no answers, and no earlier studies for its course to name.
        foreach (var part in document.RootElement.EnumerateObject().Where(part => part.Name is not ("tissue" or "course")))
            AddNumbers($"{prefix}findings.json, {part.Name}", part.Value);
    }

    /// <summary>The items of a list share a name, since their order may follow the cohorts' names.</summary>
    private void AddNumbers(string name, JsonElement element)
    {
        if (element.ValueKind == JsonValueKind.Number)
            Add(name, element.GetDouble());
        if (element.ValueKind == JsonValueKind.Array)
        {
            foreach (var item in element.EnumerateArray())
                AddNumbers(name, item);
        }

        if (element.ValueKind != JsonValueKind.Object)
            return;
        var kind = element.TryGetProperty("kind", out var stated) ? $"[{stated}]" : "";
        foreach (var property in element.EnumerateObject())
            AddNumbers($"{name}{kind}.{property.Name}", property.Value);
    }

    private void AddTables(string prefix, string folder)
    {
        foreach (var file in JudgedFolders.ListFiles(folder, "*.csv"))
            AddTable(prefix, file);
    }

    /// <summary>Adds the numbers of a table whose first column has the patient.</summary>
    private void AddTable(string prefix, string file)
    {
        foreach (var row in PlainCsv.Read(file))
        {
            foreach (var (column, cell) in row.Skip(1))
            {
                if (double.TryParse(cell, out var number) && double.IsFinite(number))
                    Add($"{prefix}{Path.GetFileName(file)}, {column} of {row.GetAt(0).Value}", number);
            }
        }
    }

    private void Add(string name, double number)
    {
        figures.TryAdd(name, []);
        figures[name].Add(number);
    }
}
