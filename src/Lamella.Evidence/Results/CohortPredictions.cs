namespace Lamella.Evidence;

/// <summary>Finds the predictions for the cohorts that have tested a simulation's finished models.</summary>
internal static class CohortPredictions
{
    private const string FolderName = "cohorts";

    public static string FolderOf(string results, SiteId cohort) => Path.Combine(results, FolderName, cohort.Value);

    /// <summary>Lists the cohorts by name. The folder of an interrupted test has no valid one.</summary>
    public static ImmutableArray<SiteId> List(string results)
    {
        var folder = new DirectoryInfo(Path.Combine(results, FolderName));
        if (!folder.Exists)
            return [];

        var names = folder.GetDirectories().Select(cohort => cohort.Name).Where(SiteId.IsValid);
        return [.. names.Select(name => new SiteId(name)).Order()];
    }

    /// <summary>Reads one model's predictions for a cohort, in the order of the ids.</summary>
    /// <exception cref="LamellaException">The file is missing or damaged.</exception>
    public static ImmutableArray<PredictionRow> Read(string results, SiteId cohort, string model)
    {
        // Only the first seed has a passport, so a model has one file.
        var name = PredictionsCsv.FileName(ArmNames.Federated, model, seed: 0);
        var folder = FolderOf(results, cohort);
        var file = Directory.GetFiles(folder, name.Replace("-seed0.", "-seed*.")).FirstOrDefault() ?? Path.Combine(folder, name);
        return PredictionsCsv.Read(file, model).Rows;
    }

    /// <inheritdoc cref="Read"/>
    public static List<PredictionRow> ReadAll(string results, string model) =>
        [.. List(results).SelectMany(cohort => Read(results, cohort, model))];
}
