namespace Lamella.Bench;

/// <summary>Adjusts a pilot's risks to 20 patients of a hospital that did not train it, and tests them on its other patients.</summary>
/// <remarks>Each hospital with enough patients is external in one of two pilots, in which all others train.</remarks>
internal sealed class AdjustmentBenchmark : IBenchmark
{
    private const int MinPatients = 40, Draws = 200, Pilots = 2;

    private static readonly AdjustedTask[] Tasks =
    [
        new("breast", "breast/clinical.csv", "oncotree_code", "ILC"),
        new("tp53", "breast/tp53.csv", "tp53", "mutated"),
        new("kidney", "kidney/clinical.csv", "oncotree_code", "CCRCC"),
    ];

    public string Name => "adjustment";

    public string Summary => "the Brier score at TCGA's held-out hospitals, before and after an adjustment to 20 of their patients";

    public IReadOnlyList<BenchmarkRow> Run(string scratch)
    {
        if (RealData.Find("tcga") is not { } source)
            return [];

        var rows = new List<BenchmarkRow>();
        var all = new List<AdjustedHospital>();
        foreach (var task in Tasks)
        {
            var hospitals = ListCohorts(task, source, Path.Combine(scratch, task.Name)).Select(Adjust).ToList();
            rows.AddRange(Describe(task.Name, hospitals));
            all.AddRange(hospitals);
        }

        var change = all.Average(hospital => hospital.Adjusted - hospital.Brier);
        return [.. rows, .. Describe("all", all), BenchmarkRow.AtMost($"{Name}/all/change", change, "Brier", most: 0)];
    }

    /// <summary>Runs the pilots, and lists the primary model's predictions for each external hospital.</summary>
    private static IEnumerable<List<PredictionRow>> ListCohorts(AdjustedTask task, string source, string folder)
    {
        var table = Path.Combine(source, task.Table);
        var bags = Path.Combine(Path.GetDirectoryName(table)!, RawData.HiptBags);
        var sizes = PlainCsv.Read(table).DistinctBy(row => row["case_id"]).CountBy(row => row["hospital"]);
        var large = sizes.Where(size => size.Value >= MinPatients).OrderByDescending(size => size.Value).Select(size => size.Key).ToList();
        var predictors = task.Outcome == "tp53" ? "age" : OrdinaryStudies.AgeAndSex;
        for (var pilot = 0; pilot < Pilots; pilot++)
        {
            var output = Path.Combine(folder, $"{pilot}");
            var external = large.Where((_, place) => place % Pilots == pilot).Select(hospital => $"hospital={hospital}");
            var run = new DraftedStudy(Cli.Commands.All, file: "", folder).Run(["pilot", bags, table, "--outcome", task.Outcome,
                "--positive", task.Positive, "--predictors", predictors, "--site", "none", "--out", output, "--yes",
                "--external", .. external]);
            Xunit.Assert.True(run.Exit == 0, run.Output);

            var results = Path.Combine(output, ResultsPassport.ResultsFolderName);
            var primary = StudyFiles.ModelOf(results, ResultsProtocol.Read(results))!;
            foreach (var cohort in CohortPredictions.List(results))
                yield return [.. CohortPredictions.Read(results, cohort, primary)];
        }
    }

    private static AdjustedHospital Adjust(List<PredictionRow> rows)
    {
        var patients = rows.Select(row => (Risk: row.Scores[0], row.Outcome)).ToArray();
        var draws = new List<AdjustedHospital>();
        for (var draw = 1ul; draw <= Draws; draw++)
        {
            new RandomStream(draw, rows[0].Site, Purposes.Synthetic, 0).Shuffle(patients.AsSpan());
            var adjustment = RiskAdjustment.Fit(model: "", patients[..RiskAdjustment.MinPatients]);
            var others = patients[RiskAdjustment.MinPatients..];
            var before = others.Average(patient => Math.Pow(patient.Outcome - patient.Risk, 2));
            var after = others.Average(patient => Math.Pow(patient.Outcome - adjustment.Apply(patient.Risk), 2));
            var ranked = others.Select(patient => patient.Risk).Distinct().Order().Select(adjustment.Apply).ToList();
            draws.Add(new AdjustedHospital(before, after, ranked.Zip(ranked.Skip(1)).Count(pair => pair.First >= pair.Second)));
        }

        return new AdjustedHospital(draws.Average(one => one.Brier), draws.Average(one => one.Adjusted), draws.Sum(one => one.Moved));
    }

    private IEnumerable<BenchmarkRow> Describe(string task, List<AdjustedHospital> hospitals)
    {
        var prefix = $"{Name}/{task}";
        yield return BenchmarkRow.Plain($"{prefix}/hospitals", hospitals.Count, "hospitals");
        yield return BenchmarkRow.Plain($"{prefix}/improved", hospitals.Count(one => one.Adjusted < one.Brier), "hospitals");
        yield return BenchmarkRow.Plain($"{prefix}/before", hospitals.Average(one => one.Brier), "Brier");
        yield return BenchmarkRow.Plain($"{prefix}/after", hospitals.Average(one => one.Adjusted), "Brier");
        yield return BenchmarkRow.AtMost($"{prefix}/changed ranks", hospitals.Sum(one => one.Moved), "patients", most: 0);
    }

    private sealed record AdjustedTask(string Name, string Table, string Outcome, string Positive);

    /// <param name="Brier">The score of the model's own risks.</param>
    /// <param name="Moved">The patients who no longer have a lower risk than the next one.</param>
    private sealed record AdjustedHospital(double Brier, double Adjusted, int Moved);
}
