namespace Lamella.Bench;

/// <summary>Compares ratios and survival from totals with R, on real tables.</summary>
internal sealed class AnalysesBenchmark : IBenchmark
{
    private const int Draws = 300;

    public string Name => "analyses";

    public string Summary => "adjusted ratios and survival from noisy totals, against R";

    public IReadOnlyList<BenchmarkRow> Run(string scratch) =>
    [
        .. from table in new (string Name, string Folder)[]
           {
               ("heart", "heart"), ("mama-mia", "mama-mia"), ("impress", "impress"), ("brca", "flamby/fed_tcga_brca"),
               ("rotterdam", ""), ("gbsg", ""),
           }
           let folder = table.Folder.Length == 0 ? scratch : RealData.Find("tabular", table.Folder)
           where folder is not null
           from row in Compare($"{Name}/{table.Name}", ROracle.Prepare(table.Name, folder), Path.Combine(scratch, "rows.csv"))
           select row,
        ];

    private static double GetPercentile<T>(List<T> draws, Func<T, double> error) =>
        draws.Select(error).Order().ElementAt((int)(0.95 * draws.Count));

    private static IEnumerable<BenchmarkRow> Compare(string name, List<TrialPatient> patients, string file)
    {
        var study = new TrialStudy(patients, times: patients.Exists(p => p.Time > 0) ? [1, 2, 3, 4, 5, 6, 7, 8] : null);
        var (plan, exact) = (study.Plan, TallyTrial.RunExactly(study.Tallies.All, study.Hospitals));
        var draws = TallyTrial.Repeat(Draws, draw => TallyTrial.Run(study.Protocol, study.Hospitals, draw, TallyTrial.AsOtherModel));
        ROracle.Write(file, study, exact);
        var (oracle, fitted) = (ROracle.Ask("coefficients", file), plan.Adjusted!.Read(exact, varianceFactor: 2));
        yield return BenchmarkRow.AtMost($"{name}/coefficients", fitted.Zip(oracle, (a, b) => Math.Abs(a!.Value - b)).Max(), "error", 1e-4);
        yield return BenchmarkRow.AtMost($"{name}/coefficients with noise",
            GetPercentile(draws, noisy => plan.Adjusted.Read(noisy.Totals, 2)
                .Select((term, i) => term is null ? double.MaxValue : Math.Abs(term.Value - oracle[i]) / fitted[i]!.StandardError).Max()),
            "standard errors", 0.25);
        var (metric, question) = plan.RiskGroups is null ? ("AUC", "auc") : ("C-index", "cindex");
        var overall = ROracle.Ask(question, file)[0];
        yield return BenchmarkRow.Plain($"{name}/{metric} with noise", GetPercentile(draws, d => Math.Abs(d.Overall!.Value - overall)),
            "error");
        if (plan.RiskGroups is not { } groups)
        {
            yield return BenchmarkRow.Plain($"{name}/subgroup AUC with noise", GetPercentile(draws, d => plan.Subgroups.Max(group =>
                Math.Abs(group.Figure.Read(d.Totals, 1)?.Value - group.Figure.Read(exact, 1)?.Value ?? 0))), "error");
            yield break;
        }

        var curves = ROracle.Ask("curves", file).Chunk(groups.Times.Length).ToList();
        double GetError(TallyTotals totals, int years) => curves.Index().Max(curve => groups.ReadSurvival(totals, curve.Index, 2).Skip(1)
            .Take(years).Zip(curve.Item, (point, survival) => Math.Abs(point.Survival - survival)).Max());
        yield return BenchmarkRow.AtMost($"{name}/log-rank",
            Math.Abs((groups.Fit.ReadScoreTest(exact, 1)!.Value / ROracle.Ask("logrank", file)[0]) - 1), "relative error", 0.001);
        yield return BenchmarkRow.AtMost($"{name}/survival", GetError(exact, 8), "error", 0.01);
        yield return BenchmarkRow.AtMost($"{name}/five years with noise", GetPercentile(draws, d => GetError(d.Totals, 5)), "error", 0.05);
        yield return BenchmarkRow.AtMost($"{name}/eight years with noise", GetPercentile(draws, d => GetError(d.Totals, 8)), "error", 0.1);
    }
}
