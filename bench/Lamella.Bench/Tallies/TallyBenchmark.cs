namespace Lamella.Bench;

/// <summary>Measures what the noise of the tally costs on real tables, and how often one cross-validation errs on made-up ones.</summary>
internal sealed class TallyBenchmark : IBenchmark
{
    private const int Draws = 300, Studies = 2000;

    public string Name => "tally";

    public string Summary => "the errors of figures from noisy totals, and of verdicts from one cross-validation";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) => [.. MeasureTables(scratch), .. MeasureVerdicts()];

    /// <summary>Joins the features and outcomes of IMPRESS, which have the same order. Its two cohorts become four hospitals.</summary>
    private static string WriteImpress(string source, string scratch)
    {
        var table = Path.Combine(scratch, "impress.csv");
        var rows = (from cohort in (string[])["HER2+", "TNBC"]
                    from row in Read("features/IMPRESS", cohort).Zip(Read("clinical", cohort)).Index()
                    select (string[])[$"{cohort}{row.Index}", $"{cohort[..3]}{row.Index % 2}", row.Item.Second[^1], .. row.Item.First[1..]])
            .ToList();
        File.WriteAllLines(table, rows.Prepend(["patient", "hospital", "response", .. rows[0].Skip(3).Select((_, i) => $"marker_{i}")])
            .Select(row => string.Join(',', row)));
        return table;

        IEnumerable<string[]> Read(string folder, string cohort) =>
            File.ReadLines(Path.Combine(source, folder, cohort + ".csv")).Skip(2).Select(line => line.Split(','));
    }

    /// <summary>Drafts and simulates a study in which every patient is tested.</summary>
    private static List<PredictionRow> Predict(string table, string site, string folder)
    {
        var study = new DraftedStudy(Cli.Commands.All, Path.Combine(Directory.CreateDirectory(folder).FullName, "study.yaml"),
            Path.GetDirectoryName(table)!);
        study.Draft(["--table", table, "--site", site, .. site == "dataset" ? OrdinaryStudies.MamaMiaPredictors : []]);
        var output = Path.Combine(folder, "out");
        if (study.Run("simulate", study.File, "--data", study.Data, "--out", output, "--set", "split={kind: cross-validation}")
            is { Exit: not 0 } run)
            throw new InvalidDataException(run.Output);
        return [.. PredictionsCsv.Read(Directory.GetFiles(Path.Combine(output, PredictionsCsv.FolderName), "federated*").Single()).Rows];
    }

    private IEnumerable<BenchmarkRow> MeasureTables(string scratch)
    {
        foreach (var (name, table, site) in new[] { ("heart", "heart.csv", "hospital"),
            ("mama-mia", "clinical_and_imaging_info.csv", "dataset") })
        {
            if (RealData.Find($"tabular/{name}") is not { } source)
                continue;
            var errors = TallyErrors.Measure(Predict(Path.Combine(source, table), site, Path.Combine(scratch, name)), Draws);
            yield return BenchmarkRow.AtMost($"{Name}/{name}/AUC", errors.Auc, "error", 0.015);
            yield return BenchmarkRow.AtMost($"{Name}/{name}/ROC point", errors.Roc, "error", 0.025);
            yield return BenchmarkRow.AtMost($"{Name}/{name}/calibration", errors.Calibration, "error", 0.05);
            yield return BenchmarkRow.AtMost($"{Name}/{name}/sensitivity", errors.Sensitivity, "error", 0.01);
        }

        if (RealData.Find("tabular/impress") is { } impress)
            yield return BenchmarkRow.AtMost($"{Name}/impress/AUC",
                TallyErrors.Measure(Predict(WriteImpress(impress, scratch), "hospital", Path.Combine(scratch, "impress")), Draws).Auc,
                    "error", 0.06);
    }

    private IEnumerable<BenchmarkRow> MeasureVerdicts()
    {
        foreach (var (hospitals, patients) in new[] { (3, 60), (6, 30), (4, 100), (6, 130) })
        {
            var (made, name) = (new MadeUpHospitals(hospitals, patients, HasGain: false), $"{Name}/{hospitals} x {patients}");
            var found = Enumerable.Range(0, Studies).AsParallel().AsOrdered().Select(made.RunTallied).ToList();
            double GetShare(Func<TalliedStudy, bool> holds) => found.Count(holds) / (double)Studies;
            yield return BenchmarkRow.AtMost($"{name}/better", GetShare(s => s.Verdict == VerdictKind.Better), "share", 0.035);
            yield return BenchmarkRow.AtMost($"{name}/worse", GetShare(s => s.Verdict == VerdictKind.Worse), "share", 0.035);
            yield return BenchmarkRow.AtMost($"{name}/bias", Math.Abs(found.Average(s => s.Error)), "AUC", 0.01);
            yield return BenchmarkRow.AtMost($"{name}/interval misses", GetShare(s => !s.IsCovered), "share", 0.06);
        }
    }
}
