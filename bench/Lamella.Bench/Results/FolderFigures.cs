using System.Text.Json.Nodes;

namespace Lamella.Bench;

/// <summary>
/// Reads the figures that a <see cref="SectionScript"/> left in its folder. Each name begins with that of the folder, and goes on in one of
/// three ways:
/// <list type="bullet">
/// <item><c>FILE/ROW</c> for the rows that a benchmark wrote to <c>FILE.figures</c>;</item>
/// <item><c>RESULTS/SCOPE/METRIC/ARM</c> for a study. An arm of a later strategy has that strategy's name appended, and in a study
/// with several models, <c>/MODEL</c> chooses one;</item>
/// <item><c>CASES/FIGURE</c> for the heatmaps of <c>explain</c>.</item>
/// </list>
/// </summary>
internal static class FolderFigures
{
    public static List<BenchmarkRow> Read(string folder)
    {
        var rows = new List<BenchmarkRow>();
        foreach (var file in Directory.GetFiles(folder, "*.figures"))
            rows.AddRange(Prefix(Path.GetFileNameWithoutExtension(file), RowWriter.ReadJson(file)));
        foreach (var output in Directory.GetDirectories(folder))
            rows.AddRange(Prefix(Path.GetFileName(output), [.. ReadStudy(output), .. ReadHeatmaps(output)]));
        return [.. Prefix(new DirectoryInfo(folder).Name, rows)];
    }

    private static IEnumerable<BenchmarkRow> Prefix(string prefix, IEnumerable<BenchmarkRow> rows) =>
        rows.Select(row => row with { Name = $"{prefix}/{row.Name}" });

    private static List<BenchmarkRow> ReadStudy(string results)
    {
        var summary = Path.Combine(results, "summary.csv");
        if (!File.Exists(summary))
            return [];
        List<BenchmarkRow> rows = [.. ReadSummary(summary), .. ReadSeeds(results), .. ReadShortcuts(results)];
        var models = Path.Combine(results, StudyFiles.ByModelName);
        if (!Directory.Exists(models))
            return rows;
        foreach (var model in Directory.GetDirectories(models))
            rows.AddRange(ReadStudy(model).Select(row => row with { Name = $"{row.Name}/{Path.GetFileName(model)}" }));
        return rows;
    }

    private static IEnumerable<BenchmarkRow> ReadSummary(string file)
    {
        var lines = PlainCsv.Read(file);
        var firstStrategy = lines.Find(line => line["arm"] == ArmNames.Federated)?["strategy"];
        foreach (var line in lines)
        {
            var strategy = line["strategy"];
            var arm = strategy.Length == 0 || strategy == firstStrategy ? line["arm"] : $"{line["arm"]} {strategy}";
            var metric = line["metric"];
            var place = $"{line["scope"]}/{metric}";
            var deviation = Parse(line["sd"]);
            var seeds = Parse(line["seeds"]);
            yield return BenchmarkRow.Plain($"{place}/{arm}", Parse(line["mean"]), metric);
            yield return BenchmarkRow.Plain($"{place}/seeds of {arm}", seeds, "seeds");
            yield return BenchmarkRow.Plain($"{place}/SD of {arm}", deviation, metric);
            // The standard error of the mean over the seeds.
            yield return BenchmarkRow.Plain($"{place}/SE of {arm}", deviation / Math.Sqrt(seeds ?? 1), metric);
        }
    }

    /// <summary>Averages each strategy over its seeds. The summary has only the first seed of the primary one.</summary>
    private static IEnumerable<BenchmarkRow> ReadSeeds(string results)
    {
        var file = Path.Combine(results, ResultsFile.ResultsName);
        if (!File.Exists(file))
            yield break;

        var values = from run in ResultsFile.ReadResults(file).Runs
                     where run.Arm == ArmNames.Federated
                     from metric in run.Metrics
                     where metric is { Scope: ScopeNames.Pooled, Value: not null }
                     group metric.Value!.Value by (metric.Name, run.Strategy);
        foreach (var seeds in values.Where(own => own.Count() > 1))
        {
            var (metric, strategy) = seeds.Key;
            var mean = seeds.Average();
            var deviation = Math.Sqrt(seeds.Sum(value => Math.Pow(value - mean, 2)) / (seeds.Count() - 1));
            yield return BenchmarkRow.Plain($"over seeds/{metric}/{strategy}", mean, metric);
            yield return BenchmarkRow.Plain($"over seeds/{metric}/SD of {strategy}", deviation, metric);
        }
    }

    private static IEnumerable<BenchmarkRow> ReadShortcuts(string results)
    {
        if (StudyFiles.Read(results)?.Findings.AllFigures is not { Shortcuts: { } shortcuts, Metric: var metric })
            return [];
        return shortcuts.Select(one => BenchmarkRow.Plain($"{RowNames.Of(one.Scope)}/{metric}/{one.ArmName}", one.Value, metric));
    }

    private static BenchmarkRow[] ReadHeatmaps(string cases)
    {
        var file = Path.Combine(cases, CaseBookFiles.Index);
        if (!File.Exists(file))
            return [];

        // A finished page's script is one call, whose argument is JSON.
        var script = File.ReadAllText(file);
        var start = script.IndexOf('{');
        if (start < 0)
            return [];
        var index = JsonNode.Parse(script[start..script.LastIndexOf(')')])!;
        var federated = index["models"]![0]!;
        return
        [
            BenchmarkRow.Plain("patients", (double?)index["tested"], "patients"),
            BenchmarkRow.Plain("tile AUC", (double?)federated["truth"]?["mean"], "AUC"),
            BenchmarkRow.Plain("relevance", (double?)federated["needed"]?["mean"], "logits"),
            BenchmarkRow.Plain("relevance-low", (double?)federated["needed"]?["low"], "logits"),
        ];
    }

    private static double? Parse(string cell) => cell.Length == 0 ? null : double.Parse(cell, CultureInfo.InvariantCulture);
}
